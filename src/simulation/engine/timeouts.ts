/**
 * How long until a silent peer is considered lost. HTTP/2 pings after 30 s without a frame and times out 15 s later.
 */
export const CONNECTION_LOST_US = 45_000_000;
