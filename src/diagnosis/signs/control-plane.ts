import { SECOND_US } from '../../protocol/time.ts';
import type { Moment, Signs } from './signs.ts';

/** A component that lost its lease tries again within this time, even in its first restart back-offs. */
const RECENT_US = 30 * SECOND_US;

/** The latest request that failed on an expired certificate, if there was one just now. */
export function certificateSigns({ world, marks, atUs }: Moment): Signs | undefined {
  const mark = world.machinesByRole
    .keys('control-plane')
    .flatMap(
      (machine) =>
        marks
          .about(`${machine}/kube-apiserver`)
          .findLast((one) => one.atUs <= atUs && one.method.endsWith('-expired')) ?? [],
    )
    .find((one) => atUs - one.atUs < RECENT_US);
  if (!mark) return undefined;
  return { symptom: 'controlPlane', key: '', group: mark.method, sinceUs: mark.atUs, values: {} };
}
