import type { ProgramDescription, ProgramSpec, RunProgram } from '../contracts/programs.ts';
import type { Engine } from '../engine/index.ts';
import { runProgram } from './run.ts';

const database = /(^|\/)(postgres|mysql|mariadb)(:|@|$)/;
/** Environment variables that let a database start without a password. */
const open = [
  { name: 'POSTGRES_HOST_AUTH_METHOD', value: 'trust' },
  { name: 'MYSQL_ALLOW_EMPTY_PASSWORD', value: 'yes' },
  { name: 'MARIADB_ALLOW_EMPTY_ROOT_PASSWORD', value: 'yes' },
];

function runProgramOfFirstRelease(spec: ProgramSpec): ProgramDescription {
  const description = runProgram(spec);
  return database.test(spec.image) ? { ...description, env: [...(description.env ?? []), ...open] } : description;
}

/**
 * Returns `runProgram`. Sessions saved by the first release (naming `drawn`) get a variant that lets databases run
 * without a password, so that they replay as they were recorded.
 */
export const programsOf = ({ naming }: Engine): RunProgram =>
  naming.way === 'drawn' ? runProgramOfFirstRelease : runProgram;
