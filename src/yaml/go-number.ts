/** Go keeps integers below this limit as integers, and larger ones as floats. */
export const BEYOND_64_BITS = 18_446_744_073_709_551_616;

/** Formats a number as Go does: integers of up to 64 bits in full, and others with an exponent from one million up. */
export function goNumber(value: number): string {
  if (Number.isInteger(value) && Math.abs(value) < BEYOND_64_BITS) return String(BigInt(value));
  return goFloat(value, value.toExponential());
}

/** Like `goNumber`, but for a key, which is a 32-bit float. Uses the fewest digits that identify it. */
export function goFloat32(value: number): string {
  const near = Math.fround(value);
  let digits = 1;
  while (digits < 9 && Math.fround(Number(near.toPrecision(digits))) !== near) digits++;
  return goFloat(near, near.toExponential(digits - 1));
}

/** Source: Go strconv.FormatFloat with format 'g' and precision -1. */
function goFloat(value: number, exponential: string): string {
  const [mantissa, exponent] = exponential.split('e');
  const power = Number(exponent);
  if (power >= -4 && power < 6) return Object.is(value, -0) ? '-0' : String(Number(exponential));
  return `${mantissa}e${power < 0 ? '-' : '+'}${String(Math.abs(power)).padStart(2, '0')}`;
}
