/** The container's traffic ports. A Gateway listener can use only these. */
export const PORTS = [80, 443, 8080, 8443] as const;
/** The port of the readiness probe. */
export const HEALTH = 8081;
