/**
 * These functions use only addition, multiplication and division, whose results IEEE 754 fixes, so that all JavaScript
 * engines agree.
 */
export const PI = 3.141592653589793;
const LOG_2 = 0.6931471805599453;

export function squareRoot(value: number): number {
  if (!(value > 0)) return value === 0 ? 0 : NaN;
  if (value === Infinity) return value;
  let root = value > 1 ? value : 1;
  // Newton's method decreases to the root and then stops changing.
  for (let next = (root + value / root) / 2; next < root; next = (root + value / root) / 2) root = next;
  return root;
}

export function exponential(value: number): number {
  if (value > 710) return Infinity;
  if (value < -745) return 0;
  const twos = Math.round(value / LOG_2);
  const rest = value - twos * LOG_2;
  let [sum, term] = [1, 1];
  for (let i = 1; i < 20; i++) {
    term = (term * rest) / i;
    sum += term;
  }
  for (let i = 0; i < Math.abs(twos); i++) sum = twos > 0 ? sum * 2 : sum / 2;
  return sum;
}

export function logarithm(value: number): number {
  if (!(value > 0)) return value === 0 ? -Infinity : NaN;
  if (value === Infinity) return value;
  let [rest, twos] = [value, 0];
  for (; rest > 1.5; twos++) rest /= 2;
  for (; rest < 0.75; twos--) rest *= 2;
  const part = (rest - 1) / (rest + 1);
  let [sum, term] = [0, part];
  for (let i = 1; i < 60; i += 2) {
    sum += term / i;
    term *= part * part;
  }
  return 2 * sum + twos * LOG_2;
}

export function sine(value: number): number {
  if (!Number.isFinite(value)) return NaN;
  const rest = value - Math.round(value / (2 * PI)) * 2 * PI;
  let [sum, term] = [rest, rest];
  for (let i = 1; i < 20; i++) {
    term = (-term * rest * rest) / (2 * i * (2 * i + 1));
    sum += term;
  }
  return sum;
}

/** Implements atan2. */
export function angle(y: number, x: number): number {
  if (x === 0 && y === 0) return 0;
  if (Math.abs(y) > Math.abs(x)) return (y > 0 ? PI : -PI) / 2 - arcTangent(x / y);
  return arcTangent(y / x) + (x > 0 ? 0 : y >= 0 ? PI : -PI);
}

/** For values from -1 to 1. */
function arcTangent(value: number): number {
  // Halves the angle twice so that the series converges quickly.
  const half = (one: number): number => one / (1 + squareRoot(1 + one * one));
  const quarter = half(half(value));
  let [sum, term] = [0, quarter];
  for (let i = 1; i < 40; i += 2) {
    sum += term / i;
    term *= -quarter * quarter;
  }
  return 4 * sum;
}

export function power(base: number, exponent: number): number {
  if (!Number.isInteger(exponent)) return exponential(exponent * logarithm(base));
  let value = 1;
  for (let left = Math.abs(exponent), square = base; left > 0; left = Math.floor(left / 2)) {
    if (left % 2 === 1) value *= square;
    square *= square;
  }
  return exponent < 0 ? 1 / value : value;
}
