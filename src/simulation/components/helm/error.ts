import { LimitError } from '../../apimachinery/limit-error.ts';

/** Ends Helm with `Error: MESSAGE` and exit code 1. */
export class HelmError extends Error {}

export function fail(message: string): never {
  throw new HelmError(message);
}

/** Rethrows anything but a HelmError or a LimitError. */
export function messageOf(error: unknown): string {
  if (error instanceof HelmError || error instanceof LimitError) return error.message;
  throw error;
}
