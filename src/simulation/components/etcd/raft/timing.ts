/** A follower starts an election after between one and two times this many ticks without hearing from the leader. */
export const ELECTION_TICKS = 10;
/** How long a tick is: etcd's --heartbeat-interval. Ten of them are its --election-timeout. */
export const TICK_US = 100_000;
