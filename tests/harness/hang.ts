/** Shell commands that hang once `injectHang` has been called. Without it they only print a word. */
export const HANG = 'w=hang; echo ${w^^}';
export const EXHAUST_MEMORY = 'w=grow; echo ${w^^}';
/** A terminal line that crashes the simulation of hanging-server.ts. */
export const CRASH = 'crash-the-simulation';

/**
 * Makes those commands hang, by patching the built-in method behind `${w^^}`. With `onHang`, calls that instead of
 * blocking the thread. Returns a function that removes the patch. It uses no imports, so its source can run in a worker.
 */
export function injectHang(onHang?: () => void): () => void {
  const original = Object.getOwnPropertyDescriptor(String.prototype, 'toUpperCase')!;
  String.prototype.toUpperCase = function (this: string): string {
    if (String(this) === 'hang' && onHang) onHang();
    else if (String(this) === 'hang') for (;;);
    else if (String(this) === 'grow')
      for (const kept: number[][] = []; ;) kept.push(new Array<number>(100_000).fill(1));
    return (original.value as () => string).call(this);
  };
  return () => void Object.defineProperty(String.prototype, 'toUpperCase', original);
}
