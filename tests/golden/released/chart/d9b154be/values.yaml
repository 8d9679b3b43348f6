# Required: the container that you have built from jlink/Dockerfile, with its registry and tag.
image: ""
imagePullSecrets: []

# The size of a new cluster. It must not change afterwards.
members: 3
# "existing" lets a member without data join the running cluster. A change restarts no pod.
clusterState: new
clusterDomain: cluster.local

# The memory of each member. Of 512Mi, keys may take 132 MB; of 2Gi, 520 MB. See "Sizing" in
# docs/memory.md.
memory: 2Gi
# A request only: a limit would delay heartbeats.
cpu: 500m

storage:
  size: 8Gi
  # Empty: the default class.
  className: ""

# Names of secrets with tls.crt, tls.key and ca.crt. With a secret, the port demands a certificate
# of that authority. Without one, it is open to all who can reach it.
tls:
  clientSecret: ""
  peerSecret: ""

# A continuous backup. See docs/backup.md.
backup:
  # Such as s3://BUCKET/PATH?region=NAME, or file:///var/backups/kvd with claimName. Empty: none.
  url: ""
  # A secret whose entries become variables, such as AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY.
  credentialsSecret: ""
  # A secret whose entry "key" is the key file for encryption.
  keySecret: ""
  # A ReadWriteMany claim, which all members mount at /var/backups/kvd.
  claimName: ""

# An existing service account, such as one with a role for the bucket. Empty: the default one.
serviceAccountName: ""

# More flags, such as --auto-compaction-retention=1h.
extraArgs: []

podAnnotations: {}
nodeSelector: {}
tolerations: []
# Empty: members prefer different nodes.
affinity: {}
