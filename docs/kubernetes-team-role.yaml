# All that the team `orders` needs to declare users on the deployment `data`. Apply it in the deployment's namespace, and bind it to
# the identity that runs the team's `pulumi up`. See how-to/security.md.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: data-team-orders
rules:
  # The team reads the deployment's addresses from this Secret, and writes its users to it.
  - apiGroups: [""]
    resources: [secrets]
    resourceNames: [data-team-orders]
    verbs: [get, patch]
  # The update reads in the pods' logs when the user works. Without these two rules it only warns that it cannot know.
  - apiGroups: [""]
    resources: [pods]
    verbs: [list]
  # In a namespace with other workloads, list the data and sentinel pods in `resourceNames`.
  - apiGroups: [""]
    resources: [pods/log]
    verbs: [get]
