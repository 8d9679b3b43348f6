# The container image, with its registry and tag. If this is empty, name your build of
# jlink/Dockerfile.
image: ""
imagePullSecrets: []

# All objects are named after the release, or RELEASE-nameOverride, or fullnameOverride. The name
# cannot change later. A parent chart may also set "enabled" and "global", which this chart ignores.
nameOverride: ""
fullnameOverride: ""

# The number of voters: 1, 3, 5 or 7. A change restarts no pod.
members: 3
# Members without a vote, behind the service NAME-replica: at most 16.
replicas: 0
# With "new", the installation founds a cluster. With "existing", empty volumes only ever join.
# Helm and Flux end the founding by themselves. With other tools, set "existing" once all are ready.
clusterState: new
# Lets an upgrade restart voters while another is down, which can cost the quorum. Clear it again.
allowUnreadyVoters: false
clusterDomain: cluster.local

# The memory of each member. Of 512Mi, keys may take 132 MB; of 2Gi, 522 MB. See "Sizing" in
# docs/memory.md.
memory: 2Gi
# A request only: a limit would delay heartbeats.
cpu: 500m

storage:
  # To change it later, see "Grow the volumes" in docs/kubernetes.md.
  size: 8Gi
  # Empty: the default class.
  className: ""

# Names of secrets with tls.crt, tls.key and ca.crt. With a secret, the port demands a certificate
# of that authority. Without one, it is open to all who can reach it; but see networkPolicy.
tls:
  clientSecret: ""
  peerSecret: ""

# With tls.clientSecret or auth.rootPasswordSecret, a network policy admits only members to a peer
# port without TLS.
networkPolicy:
  # Who may reach the other ports, in the format of a policy's "from". Empty: everybody. Policies
  # add up, so set this if your own policies restrict these ports.
  clients: []

# A secret, and its entry with the password of root. A new cluster, or a restored one without users,
# then serves no client before authentication is on. Existing users stay as they are.
auth:
  rootPasswordSecret: ""
  rootPasswordKey: password

# With authentication: a user with the role root, as whom members are added and removed. Without
# a secret here, that is root with auth.rootPasswordSecret, or the common name of tls.clientSecret.
join:
  user: root
  # A secret whose entry "password" is the password of that user.
  passwordSecret: ""
  # Or a secret with tls.crt and tls.key, whose common name is the user.
  certSecret: ""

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
  # Restores the cluster once, into empty volumes. Flags of "kvd backup restore" that name the
  # moment, such as "--history ID --to-index N". See "Restore the cluster" in docs/kubernetes.md.
  restore: ""

# Begins the cluster once, in empty volumes, from a snapshot of etcd or kvd. See "Begin from a
# snapshot" in docs/reference/kubernetes.md.
snapshot:
  # A path in the claim; without a claim, an absolute path in one of extraVolumeMounts.
  file: ""
  # All voters mount this claim, read-only, until "file" is cleared.
  claimName: ""
  # Flags of "kvd snapshot restore", such as "--bump-revision 0", which keeps the key history.
  flags: ""

# An existing service account, such as one with a role for the bucket. Empty: the default one.
serviceAccountName: ""
# Whether the members get its token, which they need to admit service accounts. See docs/issuers.md.
automountServiceAccountToken: false

# More flags. Unless the clients compact, add --auto-compaction-mode=space, which keeps as much
# history as fits; without compactions, the history grows until writes fail.
extraArgs: []

# For the members and their restore, in Kubernetes' formats. The init containers run first.
extraEnv: []
extraVolumes: []
extraVolumeMounts: []
extraInitContainers: []

# For all pods and the chart's containers. null omits an entry, so that the platform can assign it.
podSecurityContext:
  runAsNonRoot: true
  runAsUser: 10001
  runAsGroup: 10001
  fsGroup: 10001
  # Otherwise each start would open the data directory to the group.
  fsGroupChangePolicy: OnRootMismatch
  seccompProfile: {type: RuntimeDefault}
securityContext:
  allowPrivilegeEscalation: false
  readOnlyRootFilesystem: true
  capabilities: {drop: [ALL]}

# For the Prometheus Operator, which may select monitors by their labels.
podMonitor:
  enabled: false
  labels: {}

podLabels: {}
podAnnotations: {}
priorityClassName: ""
# A constraint without a labelSelector spreads the voters, and separately the replicas.
topologySpreadConstraints: []
nodeSelector: {}
tolerations: []
# Empty: members prefer different nodes.
affinity: {}
