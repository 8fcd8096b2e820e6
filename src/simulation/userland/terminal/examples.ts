import { broken } from './examples/broken.ts';
import { data } from './examples/data.ts';
import { visitors } from './examples/visitors.ts';
import { workloads } from './examples/workloads.ts';

/**
 * The example files by name, in the order that they're offered. Each is self-contained, and its first line says what it
 * does. They avoid the names that the default cluster uses. Those with `broken` in their name are wrong on purpose.
 */
export const examples: ReadonlyMap<string, string> = new Map([...workloads, ...data, ...visitors, ...broken]);
