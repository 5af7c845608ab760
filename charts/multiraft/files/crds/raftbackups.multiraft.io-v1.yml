# Generated from io.multiraft.crds.RaftBackup, do not edit.
---
apiVersion: "apiextensions.k8s.io/v1"
kind: "CustomResourceDefinition"
metadata:
  name: "raftbackups.multiraft.io"
spec:
  group: "multiraft.io"
  names:
    kind: "RaftBackup"
    categories:
    - "multiraft"
    plural: "raftbackups"
    shortNames:
    - "rbk"
    singular: "raftbackup"
  scope: "Namespaced"
  versions:
  - additionalPrinterColumns:
    - description: "RaftGroup that is backed up"
      jsonPath: ".spec.groupRef.name"
      name: "Group"
      priority: 0
      type: "string"
    - description: "When backups are taken (UTC); none: once"
      jsonPath: ".spec.schedule"
      name: "Schedule"
      priority: 0
      type: "string"
    - description: "Time since the newest backup"
      jsonPath: ".status.last.time"
      name: "Last"
      priority: 0
      type: "date"
    - description: "The store's revision in the newest backup"
      jsonPath: ".status.last.revision"
      name: "Revision"
      priority: 0
      type: "integer"
    - description: "Size of the newest backup"
      jsonPath: ".status.last.sizeBytes"
      name: "Bytes"
      priority: 0
      type: "integer"
    - description: "Whether backups can be taken; without a schedule, whether the\
        \ one was"
      jsonPath: ".status.conditions[?(@.type==\"Ready\")].status"
      name: "Ready"
      priority: 0
      type: "string"
    - description: "Whether the last try worked, or why not"
      jsonPath: ".status.conditions[?(@.type==\"Healthy\")].reason"
      name: "Healthy"
      priority: 1
      type: "string"
    - description: "When the next backup is due"
      jsonPath: ".status.nextTime"
      name: "Next"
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
        description: "Backups of one RaftGroup, taken once or by a schedule, from\
          \ which new groups can be made."
        properties:
          spec:
            description: "Which group to back up, when, and where to."
            properties:
              groupRef:
                description: "The RaftGroup to back up. Cannot be changed."
                properties:
                  name:
                    description: "Name of the RaftGroup, in the same namespace."
                    maxLength: 52
                    minLength: 1
                    type: "string"
                    x-kubernetes-validations:
                    - message: "spec.groupRef.name must be the name of a RaftGroup:\
                        \ lower-case letters, digits and '-', beginning with a letter\
                        \ and ending with a letter or digit"
                      rule: "self.matches('^[a-z]([-a-z0-9]*[a-z0-9])?$')"
                required:
                - "name"
                type: "object"
                x-kubernetes-validations:
                - message: "spec.groupRef cannot be changed: backups of two groups\
                    \ would be taken for one. Make a new RaftBackup instead"
                  rule: "self == oldSelf"
              keep:
                default: 7
                description: "Number of backups to keep, at most 100."
                maximum: 100.0
                minimum: 1.0
                type: "integer"
              paused:
                default: false
                description: "No backup is taken or deleted."
                type: "boolean"
              s3:
                description: "S3-compatible storage. If not set, backups go to the\
                  \ operator's volume (chart value backups.claimName). Cannot be added\
                  \ or removed."
                properties:
                  bucket:
                    description: "An existing bucket. Cannot be changed."
                    maxLength: 63
                    minLength: 3
                    type: "string"
                    x-kubernetes-validations:
                    - message: "spec.s3.bucket must be the name of a bucket, without\
                        \ slashes"
                      rule: "self.matches('^[A-Za-z0-9][-A-Za-z0-9._:]*$')"
                  endpoint:
                    description: "Such as https://s3.eu-central-1.amazonaws.com or\
                      \ http://minio.storage:9000."
                    maxLength: 512
                    type: "string"
                    x-kubernetes-validations:
                    - message: "spec.s3.endpoint must be a URL that begins with https://\
                        \ or http://"
                      rule: "isURL(self) && url(self).getScheme() in ['http', 'https']"
                    - message: "spec.s3.endpoint must have no user, query or fragment;\
                        \ keys belong into the Secret that spec.s3.secretName names"
                      rule: "!self.matches('[@?#]')"
                  forcePathStyle:
                    description: "If false, the bucket is in the host name (https://backups.storage.example.org),\
                      \ not in the path. Default: true."
                    type: "boolean"
                  prefix:
                    description: "What the objects' names begin with; if not set,\
                      \ <namespace>/<name> of the RaftBackup. Cannot be changed."
                    maxLength: 512
                    minLength: 1
                    type: "string"
                    x-kubernetes-validations:
                    - message: "spec.s3.prefix must neither begin nor end with a slash"
                      rule: "!self.startsWith('/') && !self.endsWith('/')"
                    - message: "spec.s3.prefix must have no '.' or '..' between slashes"
                      rule: "!self.matches('(^|/)[.][.]?(/|$)')"
                  region:
                    default: "us-east-1"
                    description: "Region for signing requests."
                    maxLength: 128
                    type: "string"
                    x-kubernetes-validations:
                    - message: "spec.s3.region must be the name of a region, such\
                        \ as eu-central-1"
                      rule: "self.matches('^[A-Za-z0-9][-A-Za-z0-9._]*$')"
                  secretName:
                    description: "A Secret with the keys accessKeyId and secretAccessKey.\
                      \ If not set, the identity of the operator's pod is used, if\
                      \ the chart value backups.workloadIdentity allows it."
                    maxLength: 253
                    minLength: 1
                    type: "string"
                    x-kubernetes-validations:
                    - message: "spec.s3.secretName must be the name of a Secret: lower-case\
                        \ letters, digits, '-' and '.'"
                      rule: "self.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*$')"
                required:
                - "bucket"
                - "endpoint"
                type: "object"
              schedule:
                description: "When to take backups, as in a CronJob, in UTC: '0 3\
                  \ * * *', @daily, @every 6h. If not set, one is taken as soon as\
                  \ the group serves."
                maxLength: 256
                type: "string"
                x-kubernetes-validations:
                - message: "spec.schedule must be five fields of cron: minute, hour,\
                    \ day of month, month, day of week, such as '0 3 * * *' for each\
                    \ night at three (UTC), or one of @hourly, @daily, @weekly, @monthly,\
                    \ @yearly, @every 6h"
                  rule: "self.matches('^\\\\s*(@(yearly|annually|monthly|weekly|daily|midnight|hourly|every\\\
                    \\s+\\\\S+)|[^@\\\\s]\\\\S*(\\\\s+\\\\S+){4})\\\\s*$')"
            required:
            - "groupRef"
            type: "object"
            x-kubernetes-validations:
            - fieldPath: ".s3"
              message: "spec.s3 cannot be changed in bucket or prefix, added or removed:\
                \ the backups taken so far would be lost from sight. Make a new RaftBackup\
                \ instead"
              rule: "has(self.s3) == has(oldSelf.s3) && (!has(self.s3) || (self.s3.bucket\
                \ == oldSelf.s3.bucket && has(self.s3.prefix) == has(oldSelf.s3.prefix)\
                \ && (!has(self.s3.prefix) || self.s3.prefix == oldSelf.s3.prefix)))"
          status:
            description: "The state that the operator last observed."
            properties:
              backups:
                description: "The stored backups, newest first."
                items:
                  properties:
                    name:
                      description: "Name of the backup, for spec.restoreFrom.name\
                        \ of a RaftGroup."
                      type: "string"
                    revision:
                      description: "Revision of the key-value store."
                      type: "integer"
                    sizeBytes:
                      description: "Size in bytes."
                      type: "integer"
                    time:
                      description: "The backup began after this (RFC 3339)."
                      type: "string"
                  required:
                  - "name"
                  - "revision"
                  - "sizeBytes"
                  - "time"
                  type: "object"
                type: "array"
                x-kubernetes-list-map-keys:
                - "name"
                x-kubernetes-list-type: "map"
              conditions:
                description: "Ready and Healthy, each with a reason; Reconciling and\
                  \ Stalled only while they are true."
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
              formerBackups:
                description: "The last backup of each former group whose data the\
                  \ newest backup does not continue. While there is one, a new group\
                  \ only starts from a backup that spec.restoreFrom names."
                items:
                  type: "string"
                type: "array"
              last:
                description: "The newest backup."
                properties:
                  name:
                    description: "Name of the backup, for spec.restoreFrom.name of\
                      \ a RaftGroup."
                    type: "string"
                  revision:
                    description: "Revision of the key-value store."
                    type: "integer"
                  sizeBytes:
                    description: "Size in bytes."
                    type: "integer"
                  time:
                    description: "The backup began after this (RFC 3339)."
                    type: "string"
                required:
                - "name"
                - "revision"
                - "sizeBytes"
                - "time"
                type: "object"
              listedTime:
                description: "When the storage was last listed, which status.backups\
                  \ is the result of. Absent while the storage cannot be listed."
                type: "string"
              nextTime:
                description: "When the next backup is due."
                type: "string"
              observedGeneration:
                description: "Generation of the spec that this status describes."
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
    served: true
    storage: true
    subresources:
      status: {}
  - additionalPrinterColumns:
    - description: "RaftGroup that is backed up"
      jsonPath: ".spec.groupRef.name"
      name: "Group"
      priority: 0
      type: "string"
    - description: "When backups are taken (UTC); none: once"
      jsonPath: ".spec.schedule"
      name: "Schedule"
      priority: 0
      type: "string"
    - description: "Time since the newest backup"
      jsonPath: ".status.last.time"
      name: "Last"
      priority: 0
      type: "date"
    - description: "The store's revision in the newest backup"
      jsonPath: ".status.last.revision"
      name: "Revision"
      priority: 0
      type: "integer"
    - description: "Size of the newest backup"
      jsonPath: ".status.last.sizeBytes"
      name: "Bytes"
      priority: 0
      type: "integer"
    - description: "Whether backups can be taken; without a schedule, whether the\
        \ one was"
      jsonPath: ".status.conditions[?(@.type==\"Ready\")].status"
      name: "Ready"
      priority: 0
      type: "string"
    - description: "Whether the last try worked, or why not"
      jsonPath: ".status.conditions[?(@.type==\"Healthy\")].reason"
      name: "Healthy"
      priority: 1
      type: "string"
    - description: "When the next backup is due"
      jsonPath: ".status.nextTime"
      name: "Next"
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
        description: "Backups of one RaftGroup, taken once or by a schedule, from\
          \ which new groups can be made."
        properties:
          spec:
            description: "Which group to back up, when, and where to."
            properties:
              groupRef:
                description: "The RaftGroup to back up. Cannot be changed."
                properties:
                  name:
                    description: "Name of the RaftGroup, in the same namespace."
                    maxLength: 52
                    minLength: 1
                    type: "string"
                    x-kubernetes-validations:
                    - message: "spec.groupRef.name must be the name of a RaftGroup:\
                        \ lower-case letters, digits and '-', beginning with a letter\
                        \ and ending with a letter or digit"
                      rule: "self.matches('^[a-z]([-a-z0-9]*[a-z0-9])?$')"
                required:
                - "name"
                type: "object"
                x-kubernetes-validations:
                - message: "spec.groupRef cannot be changed: backups of two groups\
                    \ would be taken for one. Make a new RaftBackup instead"
                  rule: "self == oldSelf"
              keep:
                default: 7
                description: "Number of backups to keep, at most 100."
                maximum: 100.0
                minimum: 1.0
                type: "integer"
              paused:
                default: false
                description: "No backup is taken or deleted."
                type: "boolean"
              s3:
                description: "S3-compatible storage. If not set, backups go to the\
                  \ operator's volume (chart value backups.claimName). Cannot be added\
                  \ or removed."
                properties:
                  bucket:
                    description: "An existing bucket. Cannot be changed."
                    maxLength: 63
                    minLength: 3
                    type: "string"
                    x-kubernetes-validations:
                    - message: "spec.s3.bucket must be the name of a bucket, without\
                        \ slashes"
                      rule: "self.matches('^[A-Za-z0-9][-A-Za-z0-9._:]*$')"
                  endpoint:
                    description: "Such as https://s3.eu-central-1.amazonaws.com or\
                      \ http://minio.storage:9000."
                    maxLength: 512
                    type: "string"
                    x-kubernetes-validations:
                    - message: "spec.s3.endpoint must be a URL that begins with https://\
                        \ or http://"
                      rule: "isURL(self) && url(self).getScheme() in ['http', 'https']"
                    - message: "spec.s3.endpoint must have no user, query or fragment;\
                        \ keys belong into the Secret that spec.s3.secretName names"
                      rule: "!self.matches('[@?#]')"
                  forcePathStyle:
                    description: "If false, the bucket is in the host name (https://backups.storage.example.org),\
                      \ not in the path. Default: true."
                    type: "boolean"
                  prefix:
                    description: "What the objects' names begin with; if not set,\
                      \ <namespace>/<name> of the RaftBackup. Cannot be changed."
                    maxLength: 512
                    minLength: 1
                    type: "string"
                    x-kubernetes-validations:
                    - message: "spec.s3.prefix must neither begin nor end with a slash"
                      rule: "!self.startsWith('/') && !self.endsWith('/')"
                    - message: "spec.s3.prefix must have no '.' or '..' between slashes"
                      rule: "!self.matches('(^|/)[.][.]?(/|$)')"
                  region:
                    default: "us-east-1"
                    description: "Region for signing requests."
                    maxLength: 128
                    type: "string"
                    x-kubernetes-validations:
                    - message: "spec.s3.region must be the name of a region, such\
                        \ as eu-central-1"
                      rule: "self.matches('^[A-Za-z0-9][-A-Za-z0-9._]*$')"
                  secretName:
                    description: "A Secret with the keys accessKeyId and secretAccessKey.\
                      \ If not set, the identity of the operator's pod is used, if\
                      \ the chart value backups.workloadIdentity allows it."
                    maxLength: 253
                    minLength: 1
                    type: "string"
                    x-kubernetes-validations:
                    - message: "spec.s3.secretName must be the name of a Secret: lower-case\
                        \ letters, digits, '-' and '.'"
                      rule: "self.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*$')"
                required:
                - "bucket"
                - "endpoint"
                type: "object"
              schedule:
                description: "When to take backups, as in a CronJob, in UTC: '0 3\
                  \ * * *', @daily, @every 6h. If not set, one is taken as soon as\
                  \ the group serves."
                maxLength: 256
                type: "string"
                x-kubernetes-validations:
                - message: "spec.schedule must be five fields of cron: minute, hour,\
                    \ day of month, month, day of week, such as '0 3 * * *' for each\
                    \ night at three (UTC), or one of @hourly, @daily, @weekly, @monthly,\
                    \ @yearly, @every 6h"
                  rule: "self.matches('^\\\\s*(@(yearly|annually|monthly|weekly|daily|midnight|hourly|every\\\
                    \\s+\\\\S+)|[^@\\\\s]\\\\S*(\\\\s+\\\\S+){4})\\\\s*$')"
            required:
            - "groupRef"
            type: "object"
            x-kubernetes-validations:
            - fieldPath: ".s3"
              message: "spec.s3 cannot be changed in bucket or prefix, added or removed:\
                \ the backups taken so far would be lost from sight. Make a new RaftBackup\
                \ instead"
              rule: "has(self.s3) == has(oldSelf.s3) && (!has(self.s3) || (self.s3.bucket\
                \ == oldSelf.s3.bucket && has(self.s3.prefix) == has(oldSelf.s3.prefix)\
                \ && (!has(self.s3.prefix) || self.s3.prefix == oldSelf.s3.prefix)))"
          status:
            description: "The state that the operator last observed."
            properties:
              backups:
                description: "The stored backups, newest first."
                items:
                  properties:
                    name:
                      description: "Name of the backup, for spec.restoreFrom.name\
                        \ of a RaftGroup."
                      type: "string"
                    revision:
                      description: "Revision of the key-value store."
                      type: "integer"
                    sizeBytes:
                      description: "Size in bytes."
                      type: "integer"
                    time:
                      description: "The backup began after this (RFC 3339)."
                      type: "string"
                  required:
                  - "name"
                  - "revision"
                  - "sizeBytes"
                  - "time"
                  type: "object"
                type: "array"
                x-kubernetes-list-map-keys:
                - "name"
                x-kubernetes-list-type: "map"
              conditions:
                description: "Ready and Healthy, each with a reason; Reconciling and\
                  \ Stalled only while they are true."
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
              formerBackups:
                description: "The last backup of each former group whose data the\
                  \ newest backup does not continue. While there is one, a new group\
                  \ only starts from a backup that spec.restoreFrom names."
                items:
                  type: "string"
                type: "array"
              last:
                description: "The newest backup."
                properties:
                  name:
                    description: "Name of the backup, for spec.restoreFrom.name of\
                      \ a RaftGroup."
                    type: "string"
                  revision:
                    description: "Revision of the key-value store."
                    type: "integer"
                  sizeBytes:
                    description: "Size in bytes."
                    type: "integer"
                  time:
                    description: "The backup began after this (RFC 3339)."
                    type: "string"
                required:
                - "name"
                - "revision"
                - "sizeBytes"
                - "time"
                type: "object"
              listedTime:
                description: "When the storage was last listed, which status.backups\
                  \ is the result of. Absent while the storage cannot be listed."
                type: "string"
              nextTime:
                description: "When the next backup is due."
                type: "string"
              observedGeneration:
                description: "Generation of the spec that this status describes."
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
    served: true
    storage: false
    subresources:
      status: {}
