import * as z from 'zod/mini';
import { decimal, only, refused, whole } from '../validation/schema.ts';
import { type TimingField, timingFields, type TimingName, type Timings } from './timings.ts';

const inLimits = ({ decimal: fractions, least, most }: TimingField) =>
  z.optional((fractions ? decimal : whole)(least, most));

/** Checks that `shorter` times `factor` is less than `longer`. With `equal`, they may also be equal. */
const inOrder = (shorter: TimingName, longer: TimingName, factor: number, equal = false) =>
  refused((given: Timings) => {
    const [short, long] = [
      (given[shorter] ?? timingFields[shorter].usual) * factor,
      given[longer] ?? timingFields[longer].usual,
    ];
    if (short < long || (equal && short === long)) return undefined;
    const most = equal ? long : Math.ceil(long / factor) - 1;
    // Reports the field that the user set.
    if (given[shorter] !== undefined)
      return { at: [shorter], code: 'range', limit: `${timingFields[shorter].least}–${most}` };
    const least = equal ? short : Math.floor(short) + 1;
    return { at: [longer], code: 'range', limit: `${least}–${timingFields[longer].most}` };
  });

export const timings = only(
  Object.fromEntries(Object.entries(timingFields).map(([name, field]) => [name, inLimits(field)])) as {
    readonly [Name in TimingName]: ReturnType<typeof inLimits>;
  },
).check(
  inOrder('leaderElectRenewDeadlineMs', 'leaderElectLeaseDurationMs', 1),
  // client-go adds up to 20% of jitter to the retry period.
  inOrder('leaderElectRetryPeriodMs', 'leaderElectRenewDeadlineMs', 1.2),
  inOrder('podInitialBackoffSeconds', 'podMaxBackoffSeconds', 1, true),
);
