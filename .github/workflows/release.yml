# A tag such as v0.2.0 becomes a release: images for amd64 and arm64, Java artifacts, the chart, and the files of release/build.
name: Release
on:
  push:
    tags: ["v[0-9]+.[0-9]+.[0-9]+*"]

permissions:
  contents: write
  packages: write

env:
  URL: ${{ github.server_url }}/${{ github.repository }}

jobs:
  release:
    runs-on: ubuntu-latest
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-java@v4
        with:
          distribution: temurin
          java-version: 17
          cache: maven
          server-id: release
          server-username: GITHUB_ACTOR
          server-password: TOKEN
      - name: The tag is the version
        run: |
          echo "VERSION=${GITHUB_REF_NAME#v}" >>"$GITHUB_ENV"
          echo "REGISTRY=ghcr.io/${GITHUB_REPOSITORY_OWNER,,}" >>"$GITHUB_ENV"
          grep -qF "<revision>${GITHUB_REF_NAME#v}</revision>" pom.xml
      - name: JDKs, for the Java that kubectl raft has with it on other systems
        run: |
          for system in linux/aarch64 mac/x64 mac/aarch64; do
            mkdir -p "$RUNNER_TEMP/$system"
            curl -fsSL "https://api.adoptium.net/v3/binary/latest/17/ga/$system/jdk/hotspot/normal/eclipse" | tar -xz -C "$RUNNER_TEMP/$system"
          done
      - name: Build and test
        run: |
          release/build out "$REGISTRY" "$URL" \
            "linux-arm64=$RUNNER_TEMP/linux/aarch64" "darwin-amd64=$RUNNER_TEMP/mac/x64" "darwin-arm64=$RUNNER_TEMP/mac/aarch64"
          release/check out
      - name: Publish images, Java artifacts and the chart
        env:
          TOKEN: ${{ github.token }}
        run: |
          release/maven "$REGISTRY" "$URL" "https://maven.pkg.github.com/$GITHUB_REPOSITORY" -Dimage.goal=build \
            "-Daot.directory=$PWD/out/aot" -Djib.from.platforms=linux/amd64,linux/arm64 "-Djib.to.auth.username=$GITHUB_ACTOR" "-Djib.to.auth.password=$TOKEN"
          helm registry login ghcr.io --username "$GITHUB_ACTOR" --password-stdin <<<"$TOKEN"
          helm push "out/multiraft-$VERSION.tgz" "oci://$REGISTRY/charts"
      - name: The release
        env:
          GH_TOKEN: ${{ github.token }}
        run: |
          awk -v version="## $VERSION" '/^## /{ on = $0 == version; next } on' CHANGELOG.md >notes.md
          flags=(--notes-file notes.md)
          if [[ $VERSION == *-* ]]; then flags+=(--prerelease --latest=false); fi
          find out -maxdepth 1 -type f -exec gh release create "$GITHUB_REF_NAME" "${flags[@]}" {} +
