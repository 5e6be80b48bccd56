/*
 * The fast failover beside the sentinels' own election. The primary OLD has died, and three sentinels watch it. The replica A stands for election, while a
 * sentinel tries to promote the replica B. Any request may be lost, late or unanswered, any process may pause between two steps, and any sentinel may restart.
 *
 * The model checks that at most one of the three nodes ever takes writes. Shell functions are in backticks. Names that begin with "sentinel" are from Redis'
 * sentinel.c. ModelTests.cs lists the -D switches and their results. To see a counterexample, run this on a copy in an empty directory:
 *
 *   spin -DWITHOUT=vote_majority -run -E failover.pml && spin -DWITHOUT=vote_majority -t -p failover.pml
 *
 * The model has no clock and no data, so it assumes or leaves out the following:
 * - Only one sentinel stands. Sentinel keeps its own leaders apart by time alone, with twice the failover-timeout.
 * - CUT_OFF and PRIMARY_DOUBTED never object, because a sentinel can take a live primary for lost, and a dead one for connected.
 * - The leader counts no vote that is cast after the old primary has started. -DLATE_LEADER shows that this limit is real.
 * - The timeouts after which `judge_restart` opens the gate, and `decide_named_but_lacking` forces a promotion, do not expire.
 * - `may_have_missed_election` also lets the gate open once every sentinel says that its election is over. A node that such an election has promoted
 *   is named by no sentinel, and demotes itself.
 * - An old primary that runs answers `is_still_vacant` in time, and its gate opens only through `is_confirmed`.
 * - An open gate takes writes without any replica, as after `lift_fence` on a restarted primary.
 * - A restarted sentinel still has its file, and REPLICAOF does not arrive after its sender has given up.
 * - A script reads the sentinels in any order, but finishes with one before it reads the next. No epoch is higher than LAST_EPOCH.
 * - succession.pml has switchovers, later failovers and `finish_own_promotion`. The choice by offset and clusters are left to the tests on real servers.
 */

#define SENTINELS 3
#define MAJORITY 2
#define LAST_EPOCH 2
#define LEADER 0 /* the sentinel that stands */
#define NOBODY 0

mtype = { OLD, A, B, LEADER_ID, idle, standing, promoting };

/* -DWITHOUT=name takes one safeguard out. */
mtype = { vote_majority, giving_way, epoch_gap, peer_recheck, primary_recheck, last_vote, open_election, name_read_last };
#ifndef WITHOUT
#define WITHOUT 0
#endif
#define safeguard(name, condition) (WITHOUT == name || (condition))

/* Sentinel can elect a leader while the old primary runs again, as it can for any live primary. Then only the fence limits the loss. */
#ifndef LATE_LEADER
#define LATE_LEADER false
#endif

/* What each sentinel knows. A restart loses only whom it voted for. */
mtype names[SENTINELS] = OLD;
byte config_epoch[SENTINELS], vote_epoch[SENTINELS];
mtype vote[SENTINELS];

mtype failover = idle; /* the leader's progress */
byte failover_epoch, supporters;
bool old_runs;
mtype writer; /* the node that takes writes */

#define failing_over(s) (s == LEADER && failover != idle)
#define any_sentinel(s) if :: s = 0 :: s = 1 :: s = 2 fi
#define raise(number, least) number = (least > number -> least : number)

inline take_writes(node) {
  assert(writer == NOBODY || writer == node);
  writer = node
}

/* ---- The sentinels ---- */

/* sentinelVoteLeader, without current_epoch, which only refuses more votes. A sentinel votes only on the primary that it monitors, but also if that primary is up. */
inline request_vote(s, who, in_epoch) {
  if
  :: names[s] == OLD && vote_epoch[s] < in_epoch -> vote[s] = who; vote_epoch[s] = in_epoch
  :: else
  fi
}

/* sentinelResetMaster, which also stands for sentinelAbortFailover. The epoch of the last vote stays. */
inline reset(s) {
  vote[s] = NOBODY;
  if
  :: failing_over(s) -> failover = idle; failover_epoch = 0; supporters = 0
  :: else
  fi
}

/* sentinelProcessHelloMessage */
inline hello(s, primary, of_epoch) {
  if
  :: config_epoch[s] < of_epoch && names[s] != primary -> names[s] = primary; reset(s)
  :: else
  fi;
  raise(config_epoch[s], of_epoch)
}

inline hear(s, sender) {
  d_step { config_epoch[sender] > config_epoch[s] -> hello(s, names[sender], config_epoch[sender]) }
}

/* What can happen to the sentinel s at any time. */
inline disturb(s) {
  if
  /* A `vote_request` arrives after its timeout, or its reply is lost. */
  :: d_step { names[s] == OLD && vote_epoch[s] < 1 -> request_vote(s, A, 1) }
  :: d_step { names[s] == OLD && vote_epoch[s] < LAST_EPOCH -> request_vote(s, A, LAST_EPOCH) }
  /* sentinelSendHello from either of the others, which also stands for a late announcement. */
  :: hear(s, (s + 1) % SENTINELS)
  :: hear(s, (s + 2) % SENTINELS)
  /* A restart, with the state that `write_sentinel_conf` keeps. */
  :: d_step { vote[s] != NOBODY || failing_over(s) -> reset(s) }
  fi
}

active proctype sentinels() {
  do :: disturb(0) :: disturb(1) :: disturb(2) od
}

proctype lead() {
  byte s;
  /* sentinelStartFailover */
  atomic {
    names[LEADER] == OLD;
    if :: vote_epoch[LEADER] < 1 -> failover_epoch = 1 :: vote_epoch[LEADER] < LAST_EPOCH -> failover_epoch = LAST_EPOCH fi;
    failover = standing
  }
  do
  /* sentinelGetLeader. The bits of "supporters" are the sentinels, and two are a majority. */
  :: atomic {
      failover == standing -> any_sentinel(s);
      request_vote(s, LEADER_ID, failover_epoch);
      supporters = supporters | (vote[s] == LEADER_ID && (LATE_LEADER || !old_runs)) << s;
      s = 0
    }
  /* sentinelFailoverSendSlaveOfNoOne */
  :: d_step { supporters & (supporters - 1) -> take_writes(B); failover = promoting; supporters = 0 }
  /* sentinelFailoverSwitchToPromotedSlave */
  :: d_step { failover == promoting -> names[LEADER] = B; config_epoch[LEADER] = failover_epoch; reset(LEADER) }
  od
}

/* ---- The scripts ---- */

/* `observe_sentinels` begins a request to a sentinel that it has not asked yet. The bits of "asked" are the sentinels. */
inline ask_next() {
  if :: !(asked & 1) -> s = 0 :: !(asked & 2) -> s = 1 :: !(asked & 4) -> s = 2 fi;
  asked = asked | 1 << s
}

/* `promote_by_election`. A step that blocks is a candidate that gives up. */
proctype stand(mtype candidate) {
  byte ballot, asked, s, answering, votes;

  /* `is_successor` */
  writer == NOBODY && !old_runs;

#ifdef RELEASE_96F5F0FB
  /* That release asked for no votes. It observed once, and promoted if any sentinel accepted the announcement. Here the leader is silent. */
  names[1] == OLD;
  names[2] == OLD;
  d_step { hello(1, candidate, 1); votes = (names[1] == candidate) };
  d_step { votes > 0 -> take_writes(candidate) }
#else
  /* `next_epoch`. The first observation may be of any age, and `replace_dead_primary` may have tried before, so any ballot is possible. */
  if :: ballot = 1 :: ballot = LAST_EPOCH fi;

  /* `vote_request`, and then `describe_sentinel`, whose commands run at different moments. */
  do
  :: atomic { ask_next(); request_vote(s, candidate, ballot) };
    safeguard(giving_way, names[s] == OLD && !failing_over(s));
    d_step { votes = votes + (vote[s] == candidate && vote_epoch[s] == ballot); answering++; s = 0 }
  /* `has_majority` and `may_elect`. The sentinels that were not asked are silent. */
  :: atomic {
      answering >= MAJORITY && safeguard(vote_majority, votes >= MAJORITY) && safeguard(epoch_gap, ballot == 1 || answering == SENTINELS) ->
      asked = 0; answering = 0; votes = 0; break
    }
  od;

  /* `is_still_vacant` */
  safeguard(peer_recheck, ballot == 1 || writer != B);
  safeguard(primary_recheck, !old_runs);

  /* `announce_primary` and `hello_message` */
  do
  :: atomic { ask_next(); hello(s, candidate, ballot) };
    d_step { votes = votes + (names[s] == candidate && safeguard(last_vote, vote_epoch[s] == ballot)); s = 0 }
  /* `holds_last_votes` reads the sentinels after the announcement, and may reach others. */
  :: d_step { asked -> asked = 0; votes = 0 }
  /* `make_primary` */
  :: atomic { votes >= MAJORITY -> take_writes(candidate); asked = 0; votes = 0; ballot = 0; break }
  od;
#ifdef FIND_FAST_PROMOTION
  assert(writer != A)
#endif
#endif
}

/* `decide_as_named` starts the old primary with its gate closed. `judge_role` and `is_confirmed` open it if a majority answers without an objection. */
proctype restart_primary() {
  byte asked, s, answering;
  d_step { writer == NOBODY -> old_runs = true };
  do
  :: atomic { answering < MAJORITY -> ask_next() };
    /* `describe_sentinel` reads the flags, the vote and the name. A sentinel that has switched to another primary reports no vote on this one. */
    !failing_over(s) && names[s] == OLD;
    names[s] != OLD || safeguard(open_election, vote_epoch[s] <= config_epoch[s]);
    d_step { safeguard(name_read_last, names[s] == OLD) -> answering++; s = 0 }
  /* `set_write_gate` */
  :: atomic { answering == MAJORITY -> take_writes(OLD); asked = 0; break }
  od;
#ifdef FIND_CONFIRMATION
  assert(writer != OLD)
#endif
}

/* A violation needs only two contenders, which keeps the search short. ALL_THREE adds the third. */
init {
  atomic {
#if defined(RIVAL)
    /* `give_way_to`: the old primary returns without its data, and stands for another replica. */
    run stand(A); run stand(B)
#elif defined(RESTART)
    run restart_primary();
    if :: run stand(A) :: run lead() fi
#elif defined(ALL_THREE)
    run stand(A); run lead(); run restart_primary()
#else
    run stand(A); run lead()
#endif
  }
}
