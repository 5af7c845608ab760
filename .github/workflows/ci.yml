# Runs the README's commands (WorkflowTest holds them equal).
name: CI
on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

concurrency:
  group: ci-${{ github.ref }}
  cancel-in-progress: true

jobs:
  quickstart:
    runs-on: ubuntu-latest
    timeout-minutes: 20
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-java@v4
        with: {distribution: temurin, java-version: 17, cache: maven}
      - run: ./quickstart --once

  tests:
    runs-on: ubuntu-latest
    timeout-minutes: 60
    strategy:
      matrix: {java: [17, 25]}
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-java@v4
        with: {distribution: temurin, java-version: "${{ matrix.java }}", cache: maven}
      - uses: actions/setup-go@v5
        with: {go-version: stable, cache: false}
      - name: Kubernetes' API server, etcd and kubectl, for the tests that want real ones
        run: |
          go install sigs.k8s.io/controller-runtime/tools/setup-envtest@latest
          assets=$("$(go env GOPATH)/bin/setup-envtest" use 1.36.x --bin-dir "$HOME/kube-api-test" --print path)
          echo "KUBEBUILDER_ASSETS=$assets" >>"$GITHUB_ENV"
          echo "KUBE_API_TEST_DIR=$HOME/kube-api-test" >>"$GITHUB_ENV"
      - run: mvn verify
      - run: programs/run
      - uses: actions/upload-artifact@v4
        if: failure()
        with:
          name: test-reports-${{ matrix.java }}
          path: |
            */target/surefire-reports
            */target/failsafe-reports

  kubernetes:
    runs-on: ubuntu-latest
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-java@v4
        with: {distribution: temurin, java-version: 17, cache: maven}
      - uses: helm/kind-action@v1
        with: {cluster_name: kind}
      - run: mvn package -DskipTests -Pimages
      - run: |
          kind load image-archive node/target/jib-image.tar
          kind load image-archive operator/target/jib-image.tar
      - run: |
          helm install multiraft charts/multiraft --namespace multiraft --create-namespace
          kubectl apply -f examples/cluster.yaml -f examples/group.yaml
          kubectl wait --for=condition=Ready rg/team-a --timeout=120s
          kubectl apply -f examples/client.yaml
          kubectl wait --for=condition=Ready pod/team-a-client
          kubectl exec team-a-client -- etcdctl put greeting hello
      - name: The plugin, through a port-forward
        run: |
          bin/kubectl-raft status
          bin/kubectl-raft bundle -o bundle.zip
      - uses: actions/upload-artifact@v4
        if: always()
        with: {name: support-bundle, path: bundle.zip, if-no-files-found: ignore}

  packages:
    runs-on: ubuntu-latest
    timeout-minutes: 20
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-java@v4
        with: {distribution: temurin, java-version: 17, cache: maven}
      - name: What a release publishes, installed as users would
        run: |
          release/build out "ghcr.io/${GITHUB_REPOSITORY_OWNER,,}" "$GITHUB_SERVER_URL/$GITHUB_REPOSITORY"
          release/check out
