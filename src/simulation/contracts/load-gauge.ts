import type { LoadReading } from '../../protocol/insides/readings.ts';

export interface LoadSample extends Pick<LoadReading, 'basis' | 'basisMillicores' | 'waiting' | 'isThrottled'> {
  /** Its total CPU time. */
  readonly usedUs: number;
  /** What it gets while requests wait. */
  readonly millicores: number | undefined;
}

/** A server reports this in place of a reading, because its queue also changes while it has no event to report from. */
export interface LoadGauge extends Pick<LoadReading, 'about' | 'uid'> {
  readonly type: 'gauge';
  /** Changes nothing. Undefined once the server has exited. */
  read(nowUs: number): LoadSample | undefined;
}
