import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { freshSession } from '../../../protocol/index.ts';
import { worldOf } from '../../../hosts/node/options.ts';
import { ServerHost } from '../../../hosts/node/server-host.ts';
import { Allowance } from './allowance.ts';
import { Classroom, MAX_STUDENTS } from './classroom.ts';
import { ClassStore } from './state.ts';

const session = freshSession('class', worldOf(1));
const serverHost = await ServerHost.start(session, 1, (error) => expect.fail(String(error)));
serverHost.stop();

let classroom: Classroom;
const join = (name: string, address = '192.0.2.1', code = classroom.store.state.code) =>
  classroom.join({ code, name }, address);

beforeEach(() => {
  vi.useFakeTimers();
  classroom = new Classroom(serverHost, new ClassStore());
});
afterEach(() => vi.useRealTimers());

test('an address that guesses the code is slowed down, even when it guesses right', () => {
  for (let guess = 0; guess < 300; guess++) expect(join('Eve', '192.0.2.1', 'AAAAAA')).toBe('wrong-code');
  expect(join('Eve')).toBe('too-fast');
  expect(join('Ana', '192.0.2.2')).toMatchObject({ id: 'student-ana' });
  vi.advanceTimersByTime(500);
  expect(join('Eve')).toMatchObject({ id: 'student-eve' });
});

test('a full class can join from one address, and no more', () => {
  for (let count = 1; count <= MAX_STUDENTS; count++) expect(join(`학생 ${count}`)).toHaveProperty('id');
  expect(join('Late')).toBe('full');
});

test('a student whose command made the simulation hang has to wait', () => {
  const [ana, ben] = ['student-ana', 'student-ben'].map((id) => classroom.allowanceOf({ role: 'student', id }));
  const commands = [{ atUs: 0, command: { type: 'kubectl', line: 'get pods', as: 'student-ana' } } as const];
  classroom.afterHang({ removed: 1, command: '', isGuess: false, original: { ...session, commands } });
  expect([ana!.log({}), ben!.log({})]).toEqual([expect.stringContaining('two minutes'), undefined]);
  vi.advanceTimersByTime(120_000);
  expect(ana!.log({})).toBeUndefined();
});

test('an expensive question delays the next one', async () => {
  const allowance = new Allowance('student');
  const next = vi.fn(() => Promise.resolve(0));
  allowance.ask(() => Promise.resolve(2_000));
  allowance.ask(next);
  await vi.advanceTimersByTimeAsync(19_000);
  expect(next).not.toHaveBeenCalled();
  await vi.advanceTimersByTimeAsync(2_000);
  expect(next).toHaveBeenCalled();
});
