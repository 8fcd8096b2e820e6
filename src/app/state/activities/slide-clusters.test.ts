import { expect, test } from 'vitest';
import { freshSession, type LoggedCommand } from '../../../protocol/index.ts';
import { isRunOfSlides } from './slide-clusters.ts';

const typed = (line: string): LoggedCommand => ({ atUs: 1, command: { type: 'kubectl', line } });
const commands = [typed('get pods'), typed('get nodes')];
const bookmark = { atUs: 2, name: 'Pods', cluster: { ...freshSession(), commands } };

test("a branch is the user's own unless a written slide has all of its commands", () => {
  const slides = [{ ...bookmark, text: 'Three pods are running.' }];
  expect(isRunOfSlides(commands.slice(0, 1), slides)).toBe(true);
  expect(isRunOfSlides([...commands, typed('delete pod web')], slides)).toBe(false);
  expect(isRunOfSlides(commands, [bookmark])).toBe(false);
});
