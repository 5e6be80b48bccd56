# The rights of the day-two commands in one namespace. docs/how-to/kubernetes.md#day-two-commands says which command needs which Role.
#   kubectl apply --namespace NAMESPACE --filename kubernetes-roles.yaml
# Port-forward and exec open a WebSocket, which needs `get`. Kubernetes 1.35 and later also ask for `create`.

# Every command. It reads the operator's password and reaches the servers, so it gives full access to the data.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: { name: redisinfra-connect }
rules:
  - { apiGroups: [""], resources: [configmaps, secrets, services, pods/log], verbs: [get] }
  - { apiGroups: [""], resources: [pods], verbs: [get, list] }
  - { apiGroups: [""], resources: [pods/portforward], verbs: [get, create] }
  - { apiGroups: [apps], resources: [statefulsets], verbs: [list] }
  - { apiGroups: [apps], resources: [deployments, daemonsets], verbs: [get] }
  - { apiGroups: [batch], resources: [cronjobs], verbs: [get] }
  - { apiGroups: [discovery.k8s.io], resources: [endpointslices], verbs: [list] }
  - { apiGroups: [networking.k8s.io], resources: [networkpolicies], verbs: [get] }
---
# drift, verify --proof
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: { name: redisinfra-drift }
rules:
  - { apiGroups: [""], resources: [serviceaccounts], verbs: [get] }
  - { apiGroups: [apps], resources: [statefulsets], verbs: [get] }
  - { apiGroups: [batch], resources: [jobs], verbs: [list] }
  - { apiGroups: [policy], resources: [poddisruptionbudgets], verbs: [get] }
  - { apiGroups: [rbac.authorization.k8s.io], resources: [roles, rolebindings], verbs: [get] }
  - { apiGroups: [cert-manager.io], resources: [certificates], verbs: [get] }
  - { apiGroups: [monitoring.coreos.com], resources: [podmonitors, servicemonitors, prometheusrules], verbs: [get] }
  - { apiGroups: [azmonitoring.coreos.com], resources: [podmonitors, servicemonitors], verbs: [get] }
---
# backup, restore, import
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: { name: redisinfra-backup }
rules:
  - { apiGroups: [coordination.k8s.io], resources: [leases], verbs: [get, create, update, delete] }
---
# Commands with --in-cluster, verify --drill restore. A Job can use any ServiceAccount of the namespace.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: { name: redisinfra-jobs }
rules:
  - { apiGroups: [coordination.k8s.io], resources: [leases], verbs: [get, create, update, delete] }
  - { apiGroups: [batch], resources: [jobs], verbs: [get, list, create, delete] }
  - { apiGroups: [""], resources: [secrets], verbs: [create] }
  - { apiGroups: [""], resources: [pods/exec], verbs: [get, create] }
---
# restart
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: { name: redisinfra-restart }
rules:
  - { apiGroups: [coordination.k8s.io], resources: [leases], verbs: [get, create, update, delete] }
  - { apiGroups: [""], resources: [pods/eviction], verbs: [create] }
  - { apiGroups: [batch], resources: [jobs], verbs: [list] }
---
# failover
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: { name: redisinfra-failover }
rules:
  - { apiGroups: [coordination.k8s.io], resources: [leases], verbs: [get, create, update, delete] }
  - { apiGroups: [""], resources: [pods/exec], verbs: [get, create] }
---
# repair, verify --drill
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: { name: redisinfra-repair }
rules:
  - { apiGroups: [coordination.k8s.io], resources: [leases], verbs: [get, create, update, delete] }
  - { apiGroups: [""], resources: [pods], verbs: [delete] }
  - { apiGroups: [""], resources: [pods/exec], verbs: [get, create] }
  - { apiGroups: [""], resources: [pods/ephemeralcontainers], verbs: [patch] }
  - { apiGroups: [""], resources: [configmaps], verbs: [update] }
---
# repair --replace-volume
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: { name: redisinfra-replace }
rules:
  - { apiGroups: [coordination.k8s.io], resources: [leases], verbs: [get, create, update, delete] }
  - { apiGroups: [""], resources: [pods], verbs: [delete] }
  - { apiGroups: [""], resources: [persistentvolumeclaims], verbs: [get, delete] }
---
# rotate
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: { name: redisinfra-rotate }
rules:
  - { apiGroups: [coordination.k8s.io], resources: [leases], verbs: [get, create, update, delete] }
  - { apiGroups: [""], resources: [secrets, pods], verbs: [patch] }
  - { apiGroups: [""], resources: [pods/exec], verbs: [get, create] }
  - { apiGroups: [batch], resources: [jobs], verbs: [get, list, create] }
---
# pulumi up, rotate and revoke, in each namespace that `auth.users.NAME.namespaces` names. It can read all Secrets there.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: { name: redisinfra-deliver }
rules:
  - { apiGroups: [""], resources: [secrets], verbs: [get, list, watch, create, patch, delete] }
