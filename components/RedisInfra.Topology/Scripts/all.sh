# shellcheck shell=sh
# Loads every function of the node scripts. It runs nothing. The platforms install node.sh with these files joined into it.
# The groups below are their source folders.

# NodeScripts.cs generates this file.
# shellcheck source=/dev/null
. "$SCRIPTS/constants.sh"

# Common
. "$SCRIPTS/lib.sh"
. "$SCRIPTS/authorities.sh"
. "$SCRIPTS/fields.sh"
. "$SCRIPTS/replies.sh"
. "$SCRIPTS/title.sh"
. "$SCRIPTS/server-condition.sh"
. "$SCRIPTS/addresses.sh"
. "$SCRIPTS/both-ports.sh"
. "$SCRIPTS/replica-link.sh"
. "$SCRIPTS/sample.sh"
. "$SCRIPTS/info-sample.sh"
. "$SCRIPTS/wait.sh"
. "$SCRIPTS/progress.sh"
. "$SCRIPTS/move-status.sh"

# Start
. "$SCRIPTS/start.sh"
. "$SCRIPTS/start-sentinel.sh"
. "$SCRIPTS/run.sh"
. "$SCRIPTS/config-check.sh"
. "$SCRIPTS/transport-change.sh"

# Role
. "$SCRIPTS/role.sh"
. "$SCRIPTS/role-manual.sh"
. "$SCRIPTS/role-sentinel.sh"
. "$SCRIPTS/role-cluster.sh"
. "$SCRIPTS/role-cluster-identity.sh"
. "$SCRIPTS/absent-peers.sh"
. "$SCRIPTS/later-primary.sh"

# Persistence
. "$SCRIPTS/persistence-mode.sh"
. "$SCRIPTS/damage.sh"
. "$SCRIPTS/crash-leftovers.sh"
. "$SCRIPTS/aof-check.sh"
. "$SCRIPTS/aof-offset.sh"
. "$SCRIPTS/aof-replay.sh"
. "$SCRIPTS/aof-field-ttls.sh"
. "$SCRIPTS/aof-strict-load.sh"
. "$SCRIPTS/resume.sh"
. "$SCRIPTS/former-primary.sh"
. "$SCRIPTS/lost-writes.sh"
. "$SCRIPTS/rdb-version.sh"
. "$SCRIPTS/modules-and-databases.sh"
. "$SCRIPTS/preflight.sh"

# Failover
. "$SCRIPTS/observe.sh"
. "$SCRIPTS/choose.sh"
. "$SCRIPTS/write-gate.sh"
. "$SCRIPTS/write-gate-import.sh"
. "$SCRIPTS/fence.sh"
. "$SCRIPTS/fence-verdict.sh"
. "$SCRIPTS/fence-pause.sh"
. "$SCRIPTS/fast-failover.sh"
. "$SCRIPTS/switchover.sh"
. "$SCRIPTS/durable-candidates.sh"
. "$SCRIPTS/manual-failover.sh"
. "$SCRIPTS/promotion-note.sh"
. "$SCRIPTS/sentinel-repair.sh"

# Handover
. "$SCRIPTS/handover.sh"
. "$SCRIPTS/handover-commands.sh"
. "$SCRIPTS/handover-sentinel.sh"
. "$SCRIPTS/handover-cluster.sh"

# Monitor
. "$SCRIPTS/supervisor.sh"
. "$SCRIPTS/monitor.sh"
. "$SCRIPTS/monitor-replica.sh"
. "$SCRIPTS/failback.sh"
. "$SCRIPTS/sync-backoff.sh"
. "$SCRIPTS/dead-links.sh"
. "$SCRIPTS/monitor-clients.sh"
. "$SCRIPTS/monitor-counters.sh"
. "$SCRIPTS/monitor-disk.sh"
. "$SCRIPTS/migration-fork.sh"
. "$SCRIPTS/migrated-keys.sh"
. "$SCRIPTS/monitor-sentinel.sh"
. "$SCRIPTS/monitor-pod.sh"
. "$SCRIPTS/monitor-passwords.sh"
. "$SCRIPTS/spread.sh"
. "$SCRIPTS/ready.sh"

# Apply
. "$SCRIPTS/apply.sh"
. "$SCRIPTS/users.sh"
. "$SCRIPTS/password-ends.sh"
. "$SCRIPTS/certificates.sh"
. "$SCRIPTS/memory-limit.sh"

# Stop
. "$SCRIPTS/stop.sh"
. "$SCRIPTS/unresponsive.sh"
. "$SCRIPTS/last-replica.sh"
. "$SCRIPTS/rollout.sh"

# On Kubernetes, mounted-reconciler.sh takes the place of this file.
. "$SCRIPTS/reconciler.sh"
