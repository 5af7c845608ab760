# Generated from io.multiraft.crds.RaftGroup, do not edit.
---
apiVersion: "apiextensions.k8s.io/v1"
kind: "CustomResourceDefinition"
metadata:
  name: "raftgroups.multiraft.io"
spec:
  group: "multiraft.io"
  names:
    kind: "RaftGroup"
    categories:
    - "multiraft"
    plural: "raftgroups"
    shortNames:
    - "rg"
    - "rgrp"
    singular: "raftgroup"
  scope: "Namespaced"
  versions:
  - additionalPrinterColumns:
    - description: "RaftCluster whose nodes host the group"
      jsonPath: ".spec.clusterRef.name"
      name: "Cluster"
      priority: 0
      type: "string"
    - description: "Group id on the wire, unique within the cluster"
      jsonPath: ".status.groupId"
      name: "ID"
      priority: 0
      type: "integer"
    - description: "Node that leads the group"
      jsonPath: ".status.leader"
      name: "Leader"
      priority: 0
      type: "string"
    - description: "Members that are ready, of the members wanted"
      jsonPath: ".status.ready"
      name: "Ready"
      priority: 0
      type: "string"
    - description: "Since when the group is Ready or is not"
      jsonPath: ".status.conditions[?(@.type==\"Ready\")].lastTransitionTime"
      name: "Since"
      priority: 0
      type: "date"
    - description: "Whether the group has a leader and a majority"
      jsonPath: ".status.conditions[?(@.type==\"Available\")].status"
      name: "Available"
      priority: 0
      type: "string"
    - description: "The group's problem, or NoProblems"
      jsonPath: ".status.conditions[?(@.type==\"Healthy\")].reason"
      name: "Health"
      priority: 0
      type: "string"
    - description: "Whether everything is as the spec says, or what is being done"
      jsonPath: ".status.conditions[?(@.type==\"UpToDate\")].reason"
      name: "UpToDate"
      priority: 1
      type: "string"
    - description: "Why the group is Ready or is not"
      jsonPath: ".status.conditions[?(@.type==\"Ready\")].reason"
      name: "Reason"
      priority: 1
      type: "string"
    - description: "How much of spec.quotaBytes is used"
      jsonPath: ".status.quotaUsedPercent"
      name: "Quota%"
      priority: 1
      type: "integer"
    - description: "Raft term of the leader"
      jsonPath: ".status.term"
      name: "Term"
      priority: 1
      type: "integer"
    - description: "Address for etcd clients"
      jsonPath: ".status.endpoint"
      name: "Endpoint"
      priority: 1
      type: "string"
    - description: "Time since the resource was made"
      jsonPath: ".metadata.creationTimestamp"
      name: "Age"
      priority: 0
      type: "date"
    name: "v1alpha1"
    schema:
      openAPIV3Schema:
        description: "One Raft group: a private, replicated, etcd-compatible key-value\
          \ store on the nodes of a RaftCluster."
        properties:
          spec:
            description: "The desired state of the group."
            properties:
              adopt:
                description: "Takes over a group of the same name that was retained\
                  \ without its RaftGroup, with its data. Cannot be changed."
                properties:
                  groupId:
                    description: "The group's id, from the RaftCluster's status.retainedGroups."
                    minimum: 1.0
                    type: "integer"
                  uid:
                    description: "The group's uid, from status.retainedGroups."
                    maxLength: 128
                    minLength: 1
                    type: "string"
                required:
                - "groupId"
                - "uid"
                type: "object"
              clients:
                description: "Programs with a Secret of their own. One that is removed\
                  \ from the list is refused by all nodes within seconds. The Secret\
                  \ <group>-client is there in any case."
                items:
                  properties:
                    access:
                      default: "ReadWrite"
                      description: "ReadWrite, or ReadOnly."
                      enum:
                      - "ReadOnly"
                      - "ReadWrite"
                      type: "string"
                    name:
                      description: "Name of the client; its Secret is <group>-client-<name>."
                      maxLength: 63
                      minLength: 1
                      pattern: "^[a-z0-9]([-a-z0-9]*[a-z0-9])?$"
                      type: "string"
                    prefixes:
                      description: "The client can use only keys that begin with one\
                        \ of these. If not set: all keys."
                      items:
                        maxLength: 256
                        minLength: 1
                        type: "string"
                      maxItems: 16
                      minItems: 1
                      type: "array"
                      x-kubernetes-list-type: "set"
                  required:
                  - "name"
                  type: "object"
                maxItems: 100
                type: "array"
                x-kubernetes-list-map-keys:
                - "name"
                x-kubernetes-list-type: "map"
              clusterRef:
                description: "The RaftCluster whose nodes host the group. Cannot be\
                  \ changed."
                properties:
                  name:
                    description: "Name of the RaftCluster."
                    maxLength: 52
                    minLength: 1
                    type: "string"
                    x-kubernetes-validations:
                    - message: "spec.clusterRef.name must be the name of a RaftCluster:\
                        \ lower-case letters, digits and '-', beginning with a letter\
                        \ and ending with a letter or digit"
                      rule: "self.matches('^[a-z]([-a-z0-9]*[a-z0-9])?$')"
                  namespace:
                    description: "Namespace of the RaftCluster, if it differs from\
                      \ the group's, which must then be in the RaftCluster's allowedNamespaces."
                    maxLength: 63
                    minLength: 1
                    type: "string"
                    x-kubernetes-validations:
                    - message: "spec.clusterRef.namespace must be the name of a namespace:\
                        \ lower-case letters, digits and '-'"
                      rule: "self.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?$')"
                required:
                - "name"
                type: "object"
                x-kubernetes-validations:
                - message: "spec.clusterRef cannot be changed: the group's data lives\
                    \ on the nodes of its cluster. Make a new RaftGroup instead"
                  rule: "self == oldSelf"
              deletionPolicy:
                default: "Delete"
                description: "When the RaftGroup is deleted, Delete deletes its data\
                  \ too; Retain keeps it on the nodes, closed to clients."
                enum:
                - "Delete"
                - "Retain"
                type: "string"
              learners:
                default: 0
                description: "Number of further members, at most 16, that replicate\
                  \ everything but do not vote."
                maximum: 16.0
                minimum: 0.0
                type: "integer"
              lostMembers:
                description: "Older form of recovery.lostMembers. Ignored if it was\
                  \ set before the group was created."
                items:
                  type: "integer"
                maxItems: 16
                type: "array"
              paused:
                default: false
                description: "Pauses the operator for this group. The group keeps\
                  \ running."
                type: "boolean"
              placement:
                default: {}
                description: "Where members are placed, and which one leads."
                properties:
                  preferredLeader:
                    description: "Name of the node (its pod) that leads the group\
                      \ whenever it has a voter that has caught up."
                    maxLength: 63
                    minLength: 1
                    type: "string"
                    x-kubernetes-validations:
                    - message: "spec.placement.preferredLeader must be the name of\
                        \ a node, such as demo-0 for the first one of the RaftCluster\
                        \ demo"
                      rule: "self.matches('^[a-z]([-a-z0-9]*[a-z0-9])?-[0-9]+$')"
                  preferredLeaders:
                    description: "Like preferredLeader, for several nodes, the most\
                      \ preferred first."
                    items:
                      maxLength: 63
                      pattern: "^[a-z]([-a-z0-9]*[a-z0-9])?-[0-9]+$"
                      type: "string"
                    maxItems: 16
                    minItems: 1
                    type: "array"
                  topologyKey:
                    description: "Spreads the voters over the values of this label\
                      \ of pods or Kubernetes nodes, such as topology.kubernetes.io/zone,\
                      \ and moves them if that helps. If not set, only new members\
                      \ spread over zones."
                    maxLength: 316
                    minLength: 1
                    type: "string"
                    x-kubernetes-validations:
                    - message: "spec.placement.topologyKey must be the key of a label,\
                        \ such as topology.kubernetes.io/zone"
                      rule: "self.matches('^([a-z0-9]([-a-z0-9.]*[a-z0-9])?/)?[A-Za-z0-9]([-A-Za-z0-9_.]*[A-Za-z0-9])?$')"
                  topologyKeys:
                    description: "Like topologyKey, for several labels, the most important\
                      \ first."
                    items:
                      maxLength: 316
                      minLength: 1
                      type: "string"
                    maxItems: 4
                    minItems: 1
                    type: "array"
                    x-kubernetes-validations:
                    - message: "spec.placement.topologyKeys must be keys of labels,\
                        \ such as topology.kubernetes.io/zone"
                      rule: "self.all(key, key.matches('^([a-z0-9]([-a-z0-9.]*[a-z0-9])?/)?[A-Za-z0-9]([-A-Za-z0-9_.]*[A-Za-z0-9])?$'))"
                type: "object"
                x-kubernetes-validations:
                - fieldPath: ".preferredLeaders"
                  message: "spec.placement names who is to lead in preferredLeader\
                    \ or in preferredLeaders, not in both"
                  rule: "!has(self.preferredLeader) || !has(self.preferredLeaders)"
                - fieldPath: ".topologyKeys"
                  message: "spec.placement names the labels to spread by in topologyKey\
                    \ or in topologyKeys, not in both"
                  rule: "!has(self.topologyKey) || !has(self.topologyKeys)"
              quotaBytes:
                default: 2147483648
                description: "Maximum size of the group's keys, values and their history,\
                  \ which each of its nodes holds in memory. Beyond it writes fail\
                  \ with etcd's NOSPACE."
                minimum: 1048576.0
                type: "integer"
              recovery:
                description: "Dangerous, and only for a group that has lost its majority\
                  \ (QuorumLost): continues without members that are permanently lost."
                properties:
                  lostMembers:
                    description: "Server ids of the lost members, from status.members.\
                      \ The group continues with the longest log among the others.\
                      \ What only lost members had is lost, and deleted if they return."
                    items:
                      type: "integer"
                    maxItems: 16
                    minItems: 1
                    type: "array"
                  uid:
                    description: "The RaftGroup's metadata.uid (or spec.adopt.uid),\
                      \ so that a RaftGroup that is created again ignores this."
                    maxLength: 128
                    minLength: 1
                    type: "string"
                required:
                - "lostMembers"
                - "uid"
                type: "object"
              restoreFrom:
                description: "Backup or etcd snapshot that the group starts from.\
                  \ Cannot be changed, except to one with ifAvailable: true, for when\
                  \ the RaftGroup is created again."
                properties:
                  backup:
                    description: "Short form of backupRef.name."
                    maxLength: 52
                    minLength: 1
                    type: "string"
                    x-kubernetes-validations:
                    - message: "spec.restoreFrom.backup must be the name of a RaftBackup:\
                        \ lower-case letters, digits and '-', beginning with a letter\
                        \ and ending with a letter or digit"
                      rule: "self.matches('^[a-z]([-a-z0-9]*[a-z0-9])?$')"
                  backupRef:
                    description: "The RaftBackup, in the same namespace."
                    properties:
                      name:
                        description: "Name of the RaftBackup."
                        maxLength: 52
                        minLength: 1
                        type: "string"
                        x-kubernetes-validations:
                        - message: "spec.restoreFrom.backupRef.name must be the name\
                            \ of a RaftBackup: lower-case letters, digits and '-',\
                            \ beginning with a letter and ending with a letter or\
                            \ digit"
                          rule: "self.matches('^[a-z]([-a-z0-9]*[a-z0-9])?$')"
                    required:
                    - "name"
                    type: "object"
                  ifAvailable:
                    description: "If the RaftBackup's storage is empty, the group\
                      \ starts empty. Until the storage has been listed, the group\
                      \ waits."
                    type: "boolean"
                  name:
                    description: "Name of the backup, from the RaftBackup's status.backups;\
                      \ if not set, the newest. Or name of an etcd snapshot file (*.db)\
                      \ that you put into the same storage."
                    maxLength: 128
                    minLength: 1
                    type: "string"
                    x-kubernetes-validations:
                    - message: "spec.restoreFrom.name must be one of those in status.backups\
                        \ of the RaftBackup, such as 20261217T030000Z-r4.backup, or\
                        \ the name of an etcd snapshot that ends with .db"
                      rule: "self.matches('^([0-9]{8}T[0-9]{6}Z-r[0-9]{1,18}[.]backup|[A-Za-z0-9][-A-Za-z0-9._]*[.]db)$')"
                  upload:
                    description: "The group waits until kubectl raft import sends\
                      \ it an etcd snapshot or a backup."
                    type: "boolean"
                type: "object"
                x-kubernetes-validations:
                - message: "spec.restoreFrom names its RaftBackup in backupRef.name\
                    \ or in backup, not in both; or it has upload: true and names\
                    \ none"
                  rule: "[has(self.backup), has(self.backupRef), has(self.upload)\
                    \ && self.upload].exists_one(one, one)"
                - message: "spec.restoreFrom.name names a backup of a RaftBackup,\
                    \ and upload: true has none"
                  rule: "!has(self.name) || !has(self.upload) || !self.upload"
                - message: "spec.restoreFrom.ifAvailable is for the newest backup\
                    \ of a RaftBackup: remove name and upload"
                  rule: "!has(self.ifAvailable) || !self.ifAvailable || (!has(self.name)\
                    \ && (!has(self.upload) || !self.upload))"
              service:
                default:
                  enabled: false
                  type: "ClusterIP"
                description: "A Service for this group alone."
                properties:
                  annotations:
                    additionalProperties:
                      type: "string"
                    description: "Annotations of the Service, such as a cloud provider's\
                      \ settings."
                    type: "object"
                  enabled:
                    default: false
                    description: "Creates a Service with the group's name that leads\
                      \ to the nodes with its members."
                    type: "boolean"
                  type:
                    default: "ClusterIP"
                    description: "ClusterIP, LoadBalancer or NodePort."
                    enum:
                    - "ClusterIP"
                    - "LoadBalancer"
                    - "NodePort"
                    type: "string"
                type: "object"
              voters:
                default: 3
                description: "Number of voting members: 1, 3, 5 or 7, each on another\
                  \ node. With three, one may fail; with five, two."
                type: "integer"
                x-kubernetes-validations:
                - message: "spec.voters must be 1, 3, 5 or 7: an even number needs\
                    \ one more member and survives no more failures"
                  rule: "self in [1, 3, 5, 7]"
            required:
            - "clusterRef"
            type: "object"
            x-kubernetes-validations:
            - fieldPath: ".adopt"
              message: "spec.adopt cannot be changed, added or removed: it says where\
                \ the group came from. Make a new RaftGroup instead"
              rule: "has(self.adopt) == has(oldSelf.adopt) && (!has(self.adopt) ||\
                \ self.adopt == oldSelf.adopt)"
            - fieldPath: ".restoreFrom"
              message: "spec.restoreFrom cannot be changed, added or removed, but\
                \ for one with ifAvailable: true, which is for the next time: a group\
                \ begins with a backup or does not. Make a new RaftGroup instead"
              rule: "(has(self.restoreFrom) == has(oldSelf.restoreFrom) && (!has(self.restoreFrom)\
                \ || self.restoreFrom == oldSelf.restoreFrom)) || (has(self.restoreFrom)\
                \ ? has(self.restoreFrom.ifAvailable) && self.restoreFrom.ifAvailable\
                \ : has(oldSelf.restoreFrom.ifAvailable) && oldSelf.restoreFrom.ifAvailable)"
            - message: "spec.restoreFrom and spec.adopt exclude each other: a group\
                \ that is adopted has its data already"
              rule: "!has(self.restoreFrom) || !has(self.adopt)"
            - message: "spec.recovery takes the place of spec.lostMembers: remove\
                \ spec.lostMembers, and name the lost members in spec.recovery.lostMembers"
              rule: "!has(self.recovery) || !has(self.lostMembers) || size(self.lostMembers)\
                \ == 0"
          status:
            description: "The state that the operator last observed."
            properties:
              bootstrapMembers:
                description: "The first members of the group."
                items:
                  properties:
                    address:
                      description: "Address of the node for other nodes, host:port."
                      type: "string"
                    incarnation:
                      description: "Random id of the node's disk. A node with another\
                        \ disk is not trusted as this member."
                      type: "string"
                    node:
                      description: "Name of the node (its pod)."
                      type: "string"
                    nodeId:
                      description: "Id of the node that hosts the member."
                      type: "integer"
                    serverId:
                      description: "Raft server id of the member within its group."
                      type: "integer"
                  required:
                  - "address"
                  - "incarnation"
                  - "node"
                  - "nodeId"
                  - "serverId"
                  type: "object"
                type: "array"
                x-kubernetes-list-map-keys:
                - "serverId"
                x-kubernetes-list-type: "map"
              clientSecret:
                description: "Secret with endpoint, ca.crt, tls.crt and tls.key for\
                  \ clients; absent if the operator issues no certificates."
                type: "string"
              clients:
                description: "The clients of spec.clients that the group lets in."
                items:
                  properties:
                    name:
                      description: "Name of the client, as in spec.clients."
                      type: "string"
                    secretName:
                      description: "Secret with endpoint, ca.crt, tls.crt and tls.key\
                        \ for the client; absent if the operator issues no certificates."
                      type: "string"
                    uid:
                      description: "Uid in the client's certificates. After its Secret\
                        \ was deleted, it has another one."
                      type: "string"
                  required:
                  - "name"
                  type: "object"
                type: "array"
                x-kubernetes-list-map-keys:
                - "name"
                x-kubernetes-list-type: "map"
              conditions:
                description: "Ready, Available, UpToDate and Healthy, each with a\
                  \ reason; Reconciling and Stalled only while they are true."
                items:
                  properties:
                    lastTransitionTime:
                      description: "When status last changed (RFC 3339)."
                      type: "string"
                    message:
                      description: "Reason in a sentence."
                      maxLength: 32768
                      type: "string"
                    observedGeneration:
                      description: "Generation of the spec that this condition describes."
                      minimum: 0.0
                      type: "integer"
                    reason:
                      description: "Reason in one word, for programs."
                      maxLength: 1024
                      minLength: 1
                      pattern: "^[A-Za-z]([A-Za-z0-9_,:]*[A-Za-z0-9_])?$"
                      type: "string"
                    status:
                      description: "True, False or Unknown."
                      enum:
                      - "False"
                      - "True"
                      - "Unknown"
                      type: "string"
                    type:
                      description: "Type of the condition, such as Ready."
                      maxLength: 316
                      pattern: "^([a-z0-9]([-a-z0-9]*[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*/)?(([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9])$"
                      type: "string"
                  required:
                  - "lastTransitionTime"
                  - "message"
                  - "reason"
                  - "status"
                  - "type"
                  type: "object"
                type: "array"
                x-kubernetes-list-map-keys:
                - "type"
                x-kubernetes-list-type: "map"
              endpoint:
                description: "Address for etcd clients, host:port."
                type: "string"
              groupId:
                description: "Id of the group within its cluster."
                type: "integer"
              ignoredLostMembers:
                description: "Value of spec.lostMembers when the group was created,\
                  \ which is ignored until it changes."
                items:
                  type: "integer"
                type: "array"
              leader:
                description: "The node that leads the group."
                type: "string"
              members:
                description: "The members, as reported by their nodes."
                items:
                  properties:
                    node:
                      description: "Name of the node (its pod) that hosts the member."
                      type: "string"
                    role:
                      description: "LEADER, FOLLOWER, CANDIDATE or LEARNER; absent\
                        \ while it is unknown."
                      type: "string"
                    serverId:
                      description: "Raft server id of the member within its group."
                      type: "integer"
                    state:
                      description: "RUNNING or FAILED as reported by the node, or\
                        \ what the operator observes instead."
                      type: "string"
                  required:
                  - "node"
                  - "serverId"
                  type: "object"
                type: "array"
                x-kubernetes-list-map-keys:
                - "serverId"
                x-kubernetes-list-type: "map"
              observedGeneration:
                description: "Generation of the spec that this status describes."
                type: "integer"
              quotaUsedPercent:
                description: "Share of spec.quotaBytes in use, in steps of 5 percent."
                type: "integer"
              ready:
                description: "Ready and desired members, such as 3/3."
                type: "string"
              restoredFrom:
                description: "What the group started from: the name of a backup or\
                  \ etcd snapshot; upload; or none if spec.restoreFrom.ifAvailable\
                  \ found no backup. Absent if spec.restoreFrom was not set."
                type: "string"
              restoredFromRaftBackup:
                description: "The RaftBackup that restoredFrom is about."
                type: "string"
              term:
                description: "Raft term of the leader."
                type: "integer"
            type: "object"
        required:
        - "spec"
        type: "object"
        x-kubernetes-validations:
        - message: "metadata.name must be a DNS label of at most 52 characters: lower-case\
            \ letters, digits and '-', beginning with a letter and ending with a letter\
            \ or digit, because Services and pods are named after it"
          rule: "self.metadata.name.size() <= 52 && self.metadata.name.matches('^[a-z]([-a-z0-9]*[a-z0-9])?$')"
    selectableFields:
    - jsonPath: ".spec.clusterRef.name"
    served: true
    storage: true
    subresources:
      status: {}
  - additionalPrinterColumns:
    - description: "RaftCluster whose nodes host the group"
      jsonPath: ".spec.clusterRef.name"
      name: "Cluster"
      priority: 0
      type: "string"
    - description: "Group id on the wire, unique within the cluster"
      jsonPath: ".status.groupId"
      name: "ID"
      priority: 0
      type: "integer"
    - description: "Node that leads the group"
      jsonPath: ".status.leader"
      name: "Leader"
      priority: 0
      type: "string"
    - description: "Members that are ready, of the members wanted"
      jsonPath: ".status.ready"
      name: "Ready"
      priority: 0
      type: "string"
    - description: "Since when the group is Ready or is not"
      jsonPath: ".status.conditions[?(@.type==\"Ready\")].lastTransitionTime"
      name: "Since"
      priority: 0
      type: "date"
    - description: "Whether the group has a leader and a majority"
      jsonPath: ".status.conditions[?(@.type==\"Available\")].status"
      name: "Available"
      priority: 0
      type: "string"
    - description: "The group's problem, or NoProblems"
      jsonPath: ".status.conditions[?(@.type==\"Healthy\")].reason"
      name: "Health"
      priority: 0
      type: "string"
    - description: "Whether everything is as the spec says, or what is being done"
      jsonPath: ".status.conditions[?(@.type==\"UpToDate\")].reason"
      name: "UpToDate"
      priority: 1
      type: "string"
    - description: "Why the group is Ready or is not"
      jsonPath: ".status.conditions[?(@.type==\"Ready\")].reason"
      name: "Reason"
      priority: 1
      type: "string"
    - description: "How much of spec.quotaBytes is used"
      jsonPath: ".status.quotaUsedPercent"
      name: "Quota%"
      priority: 1
      type: "integer"
    - description: "Raft term of the leader"
      jsonPath: ".status.term"
      name: "Term"
      priority: 1
      type: "integer"
    - description: "Address for etcd clients"
      jsonPath: ".status.endpoint"
      name: "Endpoint"
      priority: 1
      type: "string"
    - description: "Time since the resource was made"
      jsonPath: ".metadata.creationTimestamp"
      name: "Age"
      priority: 0
      type: "date"
    name: "v1beta1"
    schema:
      openAPIV3Schema:
        description: "One Raft group: a private, replicated, etcd-compatible key-value\
          \ store on the nodes of a RaftCluster."
        properties:
          spec:
            description: "The desired state of the group."
            properties:
              adopt:
                description: "Takes over a group of the same name that was retained\
                  \ without its RaftGroup, with its data. Cannot be changed."
                properties:
                  groupId:
                    description: "The group's id, from the RaftCluster's status.retainedGroups."
                    minimum: 1.0
                    type: "integer"
                  uid:
                    description: "The group's uid, from status.retainedGroups."
                    maxLength: 128
                    minLength: 1
                    type: "string"
                required:
                - "groupId"
                - "uid"
                type: "object"
              clients:
                description: "Programs with a Secret of their own. One that is removed\
                  \ from the list is refused by all nodes within seconds. The Secret\
                  \ <group>-client is there in any case."
                items:
                  properties:
                    access:
                      default: "ReadWrite"
                      description: "ReadWrite, or ReadOnly."
                      enum:
                      - "ReadOnly"
                      - "ReadWrite"
                      type: "string"
                    name:
                      description: "Name of the client; its Secret is <group>-client-<name>."
                      maxLength: 63
                      minLength: 1
                      pattern: "^[a-z0-9]([-a-z0-9]*[a-z0-9])?$"
                      type: "string"
                    prefixes:
                      description: "The client can use only keys that begin with one\
                        \ of these. If not set: all keys."
                      items:
                        maxLength: 256
                        minLength: 1
                        type: "string"
                      maxItems: 16
                      minItems: 1
                      type: "array"
                      x-kubernetes-list-type: "set"
                  required:
                  - "name"
                  type: "object"
                maxItems: 100
                type: "array"
                x-kubernetes-list-map-keys:
                - "name"
                x-kubernetes-list-type: "map"
              clusterRef:
                description: "The RaftCluster whose nodes host the group. Cannot be\
                  \ changed."
                properties:
                  name:
                    description: "Name of the RaftCluster."
                    maxLength: 52
                    minLength: 1
                    type: "string"
                    x-kubernetes-validations:
                    - message: "spec.clusterRef.name must be the name of a RaftCluster:\
                        \ lower-case letters, digits and '-', beginning with a letter\
                        \ and ending with a letter or digit"
                      rule: "self.matches('^[a-z]([-a-z0-9]*[a-z0-9])?$')"
                  namespace:
                    description: "Namespace of the RaftCluster, if it differs from\
                      \ the group's, which must then be in the RaftCluster's allowedNamespaces."
                    maxLength: 63
                    minLength: 1
                    type: "string"
                    x-kubernetes-validations:
                    - message: "spec.clusterRef.namespace must be the name of a namespace:\
                        \ lower-case letters, digits and '-'"
                      rule: "self.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?$')"
                required:
                - "name"
                type: "object"
                x-kubernetes-validations:
                - message: "spec.clusterRef cannot be changed: the group's data lives\
                    \ on the nodes of its cluster. Make a new RaftGroup instead"
                  rule: "self == oldSelf"
              deletionPolicy:
                default: "Delete"
                description: "When the RaftGroup is deleted, Delete deletes its data\
                  \ too; Retain keeps it on the nodes, closed to clients."
                enum:
                - "Delete"
                - "Retain"
                type: "string"
              learners:
                default: 0
                description: "Number of further members, at most 16, that replicate\
                  \ everything but do not vote."
                maximum: 16.0
                minimum: 0.0
                type: "integer"
              lostMembers:
                description: "Older form of recovery.lostMembers. Ignored if it was\
                  \ set before the group was created."
                items:
                  type: "integer"
                maxItems: 16
                type: "array"
              paused:
                default: false
                description: "Pauses the operator for this group. The group keeps\
                  \ running."
                type: "boolean"
              placement:
                default: {}
                description: "Where members are placed, and which one leads."
                properties:
                  preferredLeader:
                    description: "Name of the node (its pod) that leads the group\
                      \ whenever it has a voter that has caught up."
                    maxLength: 63
                    minLength: 1
                    type: "string"
                    x-kubernetes-validations:
                    - message: "spec.placement.preferredLeader must be the name of\
                        \ a node, such as demo-0 for the first one of the RaftCluster\
                        \ demo"
                      rule: "self.matches('^[a-z]([-a-z0-9]*[a-z0-9])?-[0-9]+$')"
                  preferredLeaders:
                    description: "Like preferredLeader, for several nodes, the most\
                      \ preferred first."
                    items:
                      maxLength: 63
                      pattern: "^[a-z]([-a-z0-9]*[a-z0-9])?-[0-9]+$"
                      type: "string"
                    maxItems: 16
                    minItems: 1
                    type: "array"
                  topologyKey:
                    description: "Spreads the voters over the values of this label\
                      \ of pods or Kubernetes nodes, such as topology.kubernetes.io/zone,\
                      \ and moves them if that helps. If not set, only new members\
                      \ spread over zones."
                    maxLength: 316
                    minLength: 1
                    type: "string"
                    x-kubernetes-validations:
                    - message: "spec.placement.topologyKey must be the key of a label,\
                        \ such as topology.kubernetes.io/zone"
                      rule: "self.matches('^([a-z0-9]([-a-z0-9.]*[a-z0-9])?/)?[A-Za-z0-9]([-A-Za-z0-9_.]*[A-Za-z0-9])?$')"
                  topologyKeys:
                    description: "Like topologyKey, for several labels, the most important\
                      \ first."
                    items:
                      maxLength: 316
                      minLength: 1
                      type: "string"
                    maxItems: 4
                    minItems: 1
                    type: "array"
                    x-kubernetes-validations:
                    - message: "spec.placement.topologyKeys must be keys of labels,\
                        \ such as topology.kubernetes.io/zone"
                      rule: "self.all(key, key.matches('^([a-z0-9]([-a-z0-9.]*[a-z0-9])?/)?[A-Za-z0-9]([-A-Za-z0-9_.]*[A-Za-z0-9])?$'))"
                type: "object"
                x-kubernetes-validations:
                - fieldPath: ".preferredLeaders"
                  message: "spec.placement names who is to lead in preferredLeader\
                    \ or in preferredLeaders, not in both"
                  rule: "!has(self.preferredLeader) || !has(self.preferredLeaders)"
                - fieldPath: ".topologyKeys"
                  message: "spec.placement names the labels to spread by in topologyKey\
                    \ or in topologyKeys, not in both"
                  rule: "!has(self.topologyKey) || !has(self.topologyKeys)"
              quotaBytes:
                default: 2147483648
                description: "Maximum size of the group's keys, values and their history,\
                  \ which each of its nodes holds in memory. Beyond it writes fail\
                  \ with etcd's NOSPACE."
                minimum: 1048576.0
                type: "integer"
              recovery:
                description: "Dangerous, and only for a group that has lost its majority\
                  \ (QuorumLost): continues without members that are permanently lost."
                properties:
                  lostMembers:
                    description: "Server ids of the lost members, from status.members.\
                      \ The group continues with the longest log among the others.\
                      \ What only lost members had is lost, and deleted if they return."
                    items:
                      type: "integer"
                    maxItems: 16
                    minItems: 1
                    type: "array"
                  uid:
                    description: "The RaftGroup's metadata.uid (or spec.adopt.uid),\
                      \ so that a RaftGroup that is created again ignores this."
                    maxLength: 128
                    minLength: 1
                    type: "string"
                required:
                - "lostMembers"
                - "uid"
                type: "object"
              restoreFrom:
                description: "Backup or etcd snapshot that the group starts from.\
                  \ Cannot be changed, except to one with ifAvailable: true, for when\
                  \ the RaftGroup is created again."
                properties:
                  backup:
                    description: "Short form of backupRef.name."
                    maxLength: 52
                    minLength: 1
                    type: "string"
                    x-kubernetes-validations:
                    - message: "spec.restoreFrom.backup must be the name of a RaftBackup:\
                        \ lower-case letters, digits and '-', beginning with a letter\
                        \ and ending with a letter or digit"
                      rule: "self.matches('^[a-z]([-a-z0-9]*[a-z0-9])?$')"
                  backupRef:
                    description: "The RaftBackup, in the same namespace."
                    properties:
                      name:
                        description: "Name of the RaftBackup."
                        maxLength: 52
                        minLength: 1
                        type: "string"
                        x-kubernetes-validations:
                        - message: "spec.restoreFrom.backupRef.name must be the name\
                            \ of a RaftBackup: lower-case letters, digits and '-',\
                            \ beginning with a letter and ending with a letter or\
                            \ digit"
                          rule: "self.matches('^[a-z]([-a-z0-9]*[a-z0-9])?$')"
                    required:
                    - "name"
                    type: "object"
                  ifAvailable:
                    description: "If the RaftBackup's storage is empty, the group\
                      \ starts empty. Until the storage has been listed, the group\
                      \ waits."
                    type: "boolean"
                  name:
                    description: "Name of the backup, from the RaftBackup's status.backups;\
                      \ if not set, the newest. Or name of an etcd snapshot file (*.db)\
                      \ that you put into the same storage."
                    maxLength: 128
                    minLength: 1
                    type: "string"
                    x-kubernetes-validations:
                    - message: "spec.restoreFrom.name must be one of those in status.backups\
                        \ of the RaftBackup, such as 20261217T030000Z-r4.backup, or\
                        \ the name of an etcd snapshot that ends with .db"
                      rule: "self.matches('^([0-9]{8}T[0-9]{6}Z-r[0-9]{1,18}[.]backup|[A-Za-z0-9][-A-Za-z0-9._]*[.]db)$')"
                  upload:
                    description: "The group waits until kubectl raft import sends\
                      \ it an etcd snapshot or a backup."
                    type: "boolean"
                type: "object"
                x-kubernetes-validations:
                - message: "spec.restoreFrom names its RaftBackup in backupRef.name\
                    \ or in backup, not in both; or it has upload: true and names\
                    \ none"
                  rule: "[has(self.backup), has(self.backupRef), has(self.upload)\
                    \ && self.upload].exists_one(one, one)"
                - message: "spec.restoreFrom.name names a backup of a RaftBackup,\
                    \ and upload: true has none"
                  rule: "!has(self.name) || !has(self.upload) || !self.upload"
                - message: "spec.restoreFrom.ifAvailable is for the newest backup\
                    \ of a RaftBackup: remove name and upload"
                  rule: "!has(self.ifAvailable) || !self.ifAvailable || (!has(self.name)\
                    \ && (!has(self.upload) || !self.upload))"
              service:
                default:
                  enabled: false
                  type: "ClusterIP"
                description: "A Service for this group alone."
                properties:
                  annotations:
                    additionalProperties:
                      type: "string"
                    description: "Annotations of the Service, such as a cloud provider's\
                      \ settings."
                    type: "object"
                  enabled:
                    default: false
                    description: "Creates a Service with the group's name that leads\
                      \ to the nodes with its members."
                    type: "boolean"
                  type:
                    default: "ClusterIP"
                    description: "ClusterIP, LoadBalancer or NodePort."
                    enum:
                    - "ClusterIP"
                    - "LoadBalancer"
                    - "NodePort"
                    type: "string"
                type: "object"
              voters:
                default: 3
                description: "Number of voting members: 1, 3, 5 or 7, each on another\
                  \ node. With three, one may fail; with five, two."
                type: "integer"
                x-kubernetes-validations:
                - message: "spec.voters must be 1, 3, 5 or 7: an even number needs\
                    \ one more member and survives no more failures"
                  rule: "self in [1, 3, 5, 7]"
            required:
            - "clusterRef"
            type: "object"
            x-kubernetes-validations:
            - fieldPath: ".adopt"
              message: "spec.adopt cannot be changed, added or removed: it says where\
                \ the group came from. Make a new RaftGroup instead"
              rule: "has(self.adopt) == has(oldSelf.adopt) && (!has(self.adopt) ||\
                \ self.adopt == oldSelf.adopt)"
            - fieldPath: ".restoreFrom"
              message: "spec.restoreFrom cannot be changed, added or removed, but\
                \ for one with ifAvailable: true, which is for the next time: a group\
                \ begins with a backup or does not. Make a new RaftGroup instead"
              rule: "(has(self.restoreFrom) == has(oldSelf.restoreFrom) && (!has(self.restoreFrom)\
                \ || self.restoreFrom == oldSelf.restoreFrom)) || (has(self.restoreFrom)\
                \ ? has(self.restoreFrom.ifAvailable) && self.restoreFrom.ifAvailable\
                \ : has(oldSelf.restoreFrom.ifAvailable) && oldSelf.restoreFrom.ifAvailable)"
            - message: "spec.restoreFrom and spec.adopt exclude each other: a group\
                \ that is adopted has its data already"
              rule: "!has(self.restoreFrom) || !has(self.adopt)"
            - message: "spec.recovery takes the place of spec.lostMembers: remove\
                \ spec.lostMembers, and name the lost members in spec.recovery.lostMembers"
              rule: "!has(self.recovery) || !has(self.lostMembers) || size(self.lostMembers)\
                \ == 0"
          status:
            description: "The state that the operator last observed."
            properties:
              bootstrapMembers:
                description: "The first members of the group."
                items:
                  properties:
                    address:
                      description: "Address of the node for other nodes, host:port."
                      type: "string"
                    incarnation:
                      description: "Random id of the node's disk. A node with another\
                        \ disk is not trusted as this member."
                      type: "string"
                    node:
                      description: "Name of the node (its pod)."
                      type: "string"
                    nodeId:
                      description: "Id of the node that hosts the member."
                      type: "integer"
                    serverId:
                      description: "Raft server id of the member within its group."
                      type: "integer"
                  required:
                  - "address"
                  - "incarnation"
                  - "node"
                  - "nodeId"
                  - "serverId"
                  type: "object"
                type: "array"
                x-kubernetes-list-map-keys:
                - "serverId"
                x-kubernetes-list-type: "map"
              clientSecret:
                description: "Secret with endpoint, ca.crt, tls.crt and tls.key for\
                  \ clients; absent if the operator issues no certificates."
                type: "string"
              clients:
                description: "The clients of spec.clients that the group lets in."
                items:
                  properties:
                    name:
                      description: "Name of the client, as in spec.clients."
                      type: "string"
                    secretName:
                      description: "Secret with endpoint, ca.crt, tls.crt and tls.key\
                        \ for the client; absent if the operator issues no certificates."
                      type: "string"
                    uid:
                      description: "Uid in the client's certificates. After its Secret\
                        \ was deleted, it has another one."
                      type: "string"
                  required:
                  - "name"
                  type: "object"
                type: "array"
                x-kubernetes-list-map-keys:
                - "name"
                x-kubernetes-list-type: "map"
              conditions:
                description: "Ready, Available, UpToDate and Healthy, each with a\
                  \ reason; Reconciling and Stalled only while they are true."
                items:
                  properties:
                    lastTransitionTime:
                      description: "When status last changed (RFC 3339)."
                      type: "string"
                    message:
                      description: "Reason in a sentence."
                      maxLength: 32768
                      type: "string"
                    observedGeneration:
                      description: "Generation of the spec that this condition describes."
                      minimum: 0.0
                      type: "integer"
                    reason:
                      description: "Reason in one word, for programs."
                      maxLength: 1024
                      minLength: 1
                      pattern: "^[A-Za-z]([A-Za-z0-9_,:]*[A-Za-z0-9_])?$"
                      type: "string"
                    status:
                      description: "True, False or Unknown."
                      enum:
                      - "False"
                      - "True"
                      - "Unknown"
                      type: "string"
                    type:
                      description: "Type of the condition, such as Ready."
                      maxLength: 316
                      pattern: "^([a-z0-9]([-a-z0-9]*[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*/)?(([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9])$"
                      type: "string"
                  required:
                  - "lastTransitionTime"
                  - "message"
                  - "reason"
                  - "status"
                  - "type"
                  type: "object"
                type: "array"
                x-kubernetes-list-map-keys:
                - "type"
                x-kubernetes-list-type: "map"
              endpoint:
                description: "Address for etcd clients, host:port."
                type: "string"
              groupId:
                description: "Id of the group within its cluster."
                type: "integer"
              ignoredLostMembers:
                description: "Value of spec.lostMembers when the group was created,\
                  \ which is ignored until it changes."
                items:
                  type: "integer"
                type: "array"
              leader:
                description: "The node that leads the group."
                type: "string"
              members:
                description: "The members, as reported by their nodes."
                items:
                  properties:
                    node:
                      description: "Name of the node (its pod) that hosts the member."
                      type: "string"
                    role:
                      description: "LEADER, FOLLOWER, CANDIDATE or LEARNER; absent\
                        \ while it is unknown."
                      type: "string"
                    serverId:
                      description: "Raft server id of the member within its group."
                      type: "integer"
                    state:
                      description: "RUNNING or FAILED as reported by the node, or\
                        \ what the operator observes instead."
                      type: "string"
                  required:
                  - "node"
                  - "serverId"
                  type: "object"
                type: "array"
                x-kubernetes-list-map-keys:
                - "serverId"
                x-kubernetes-list-type: "map"
              observedGeneration:
                description: "Generation of the spec that this status describes."
                type: "integer"
              quotaUsedPercent:
                description: "Share of spec.quotaBytes in use, in steps of 5 percent."
                type: "integer"
              ready:
                description: "Ready and desired members, such as 3/3."
                type: "string"
              restoredFrom:
                description: "What the group started from: the name of a backup or\
                  \ etcd snapshot; upload; or none if spec.restoreFrom.ifAvailable\
                  \ found no backup. Absent if spec.restoreFrom was not set."
                type: "string"
              restoredFromRaftBackup:
                description: "The RaftBackup that restoredFrom is about."
                type: "string"
              term:
                description: "Raft term of the leader."
                type: "integer"
            type: "object"
        required:
        - "spec"
        type: "object"
        x-kubernetes-validations:
        - message: "metadata.name must be a DNS label of at most 52 characters: lower-case\
            \ letters, digits and '-', beginning with a letter and ending with a letter\
            \ or digit, because Services and pods are named after it"
          rule: "self.metadata.name.size() <= 52 && self.metadata.name.matches('^[a-z]([-a-z0-9]*[a-z0-9])?$')"
    selectableFields:
    - jsonPath: ".spec.clusterRef.name"
    served: true
    storage: false
    subresources:
      status: {}
