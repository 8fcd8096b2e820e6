/** Ends Helm with `Error: MESSAGE` and exit code 1. */
export class HelmError extends Error {}

export function fail(message: string): never {
  throw new HelmError(message);
}

/** Rethrows anything but a HelmError. */
export function messageOf(error: unknown): string {
  if (error instanceof HelmError) return error.message;
  throw error;
}
