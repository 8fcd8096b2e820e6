/** The nodes' gateway, which resolves DNS names and forwards internet traffic. */
export const GATEWAY = '172.18.0.1';

/** Addresses that aren't routable on the internet. Source: RFC 6890. */
const PRIVATE =
  /^(0|10|127|169\.254|192\.168|172\.(1[6-9]|2\d|3[01])|100\.(6[4-9]|[7-9]\d|1[01]\d|12[0-7])|2(2[4-9]|[34]\d|5[0-5]))\./;

/** Returns whether an address is on the internet or is the gateway. */
export const isPublicAddress = (ip: string): boolean => ip === GATEWAY || (/^[\d.]+$/.test(ip) && !PRIVATE.test(ip));
