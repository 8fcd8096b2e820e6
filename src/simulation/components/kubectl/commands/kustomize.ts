import { bool, text, rejected } from '../arguments/flags.ts';
import type { Command } from '../command.ts';
import { kustomize } from '../manifest/kustomize/build.ts';

/**
 * Source: kubectl cmd/kustomize.
 * Differs: kustomize supports resources, names, namespace, labels, annotations, images, replicas, generators, strategic
 * merge patches, JSON 6902 patches and components. It doesn't support replacements, Helm charts or remote bases.
 */
export const kustomizeCommand: Command = {
  name: 'kustomize',
  flags: [text('output', 'o'), rejected(bool('enable-helm')), text('load-restrictor')],
  *run(session, { args }) {
    session.out(kustomize(session, args[0] ?? '.'));
  },
};
