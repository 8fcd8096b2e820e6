import { bool, text } from '../arguments/flags.ts';
import type { Command } from '../command.ts';
import { fail } from '../errors.ts';
import { kustomize } from '../manifest/kustomize/build.ts';

/**
 * Source: kubectl cmd/kustomize.
 * Differs: Kustomize can't fetch remote bases, `--output` can't name a directory, and some error messages are shorter.
 */
export const kustomizeCommand: Command = {
  name: 'kustomize',
  flags: [text('output', 'o'), bool('enable-helm'), text('load-restrictor')],
  *run(session, { args, flags }) {
    const { context, leniency } = session;
    const allowsAnyFile = flags.text('load-restrictor') === 'LoadRestrictionsNone';
    const manifest = kustomize({ context, leniency, allowsAnyFile, err: (line) => session.err(line) }, args[0] ?? '.');
    const path = flags.text('output');
    if (path === '' || !context.writeFile) return session.out(manifest);
    const problem = context.writeFile(path, manifest);
    if (problem !== undefined) fail(`open ${path}: ${problem}`);
  },
};
