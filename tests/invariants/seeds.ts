/** Seeds 1 to `always`, or 1 to `all` if `ALL_SEEDS` is set. */
export const seeds = (always: number, all: number): number[] =>
  Array.from({ length: process.env['ALL_SEEDS'] ? all : always }, (_, index) => index + 1);
