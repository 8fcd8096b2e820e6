/** The fields without a comment are those of `LoadReading`. */
export interface LoadSample {
  readonly basis: 'limit' | 'request' | 'core';
  readonly basisMillicores: number;
  readonly waiting: number;
  readonly waitUs?: number;
  readonly isThrottled: boolean;
  /** Its total CPU time. */
  readonly usedUs: number;
  /** What it gets while requests wait. */
  readonly millicores: number | undefined;
}

/** A server reports this in place of a reading, because its queue also changes while it has no event to report from. */
export interface LoadGauge {
  readonly type: 'gauge';
  /** The key and UID of its pod. */
  readonly about: string;
  readonly uid: string;
  /** Changes nothing. Undefined once the server has exited. */
  read(nowUs: number): LoadSample | undefined;
}
