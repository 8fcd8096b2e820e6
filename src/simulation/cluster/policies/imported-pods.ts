import type { ObjectMeta } from 'kubernetes-types/meta/v1.d.ts';

/** An annotation on a pod that was already running in the dump it comes from. Its first start here isn't reported. */
export const WAS_RUNNING = 'kubeglass.dev/was-running';

export const wasRunning = ({ annotations }: ObjectMeta): boolean => Boolean(annotations?.[WAS_RUNNING]);
