import { parseGoDuration } from '../../apimachinery/go-format.ts';
import { type KubeadmContext, KubeadmError } from './context.ts';

const YEAR_US = 365 * 86_400_000_000;

/** The fields of a ClusterConfiguration that say how long new certificates are valid, as Go durations. */
export interface Validity {
  readonly certificateValidityPeriod?: string;
  readonly caCertificateValidityPeriod?: string;
}

/** A year by default, or ten for a CA. Throws `KubeadmError` if the field isn't a duration. */
export function validityUs(context: KubeadmContext, validity: Validity, isAuthority = false): number {
  const field = isAuthority ? 'caCertificateValidityPeriod' : 'certificateValidityPeriod';
  const text = context.self.engine.leniency.ignoresCertificateExpiry ? undefined : validity[field];
  if (text === undefined) return (isAuthority ? 10 : 1) * YEAR_US;
  const us = parseGoDuration(text);
  // A Go duration ends at 292 years.
  if (us === undefined || Math.abs(us) > 292 * YEAR_US)
    throw new KubeadmError(`${field}: time: invalid duration "${text}". Use h, m or s, as in 8760h.`);
  return Math.floor(us);
}

/** Throws for an invalid period, and warns if certificates would outlast their CA. */
export function checkValidity(context: KubeadmContext, validity: Validity): void {
  if (validityUs(context, validity) > validityUs(context, validity, true))
    context.err('[config] WARNING: certificateValidityPeriod is longer than caCertificateValidityPeriod\n');
}
