import { expect } from 'vitest';
import type { ShopSettings, ShopsView } from '../../../protocol/host/class-shops.ts';
import { linesFor } from '../logic/shops/controls.ts';
import type { Person } from './served-class.ts';

export const shopsOf = async (person: Person): Promise<ShopsView> => (await person.request('GET', 'class')).body.shops;

/** Sends one of the teacher's steps, which must succeed. */
export async function step(teacher: Person, name: string, body = {}): Promise<ShopsView> {
  const response = await teacher.request('POST', `class/shops/${name}`, body);
  expect(response.status, response.text).toBe(200);
  return response.body;
}

/** Lets the changes take effect, and plays the failure to its end. */
export async function playFailure(teacher: Person): Promise<ShopsView> {
  await teacher.request('POST', 'clock', { advanceMs: 30_000 });
  await step(teacher, 'fail', { node: 'node-2' });
  return step(teacher, 'skip');
}

/** Does what the student's controls do. */
export async function tap(student: Person, change: Partial<ShopSettings>): Promise<void> {
  for (const line of linesFor(change)) expect(await student.run({ type: 'kubectl', line })).not.toMatch(/error/i);
}
