// Synchronous code can't wait for a download, so these modules are loaded before it is called.
import { etcdMachines, isFleet, type Question, type SimulationCommand, type Topology } from '../../protocol/index.ts';
import { laterDescriptionsModule, laterFieldsModule, laterSchemasModule } from '../kinds/schema/lazy.ts';
import { validationModules } from '../kinds/validation-modules.ts';
import type { LazyModule } from '../loading/lazy-module.ts';
import { imagesModule } from '../userland/lazy.ts';
import { type Release, releaseOf } from '../versions/index.ts';
import { jsonErrorsModule } from '../kinds/json-errors/lazy.ts';
import { isBasicImage } from '../userland/images/find.ts';
import { standInsModule } from './commands/lazy.ts';
import { mayContainCopy } from './copies/command-texts.ts';
import { copiesModule } from './copies/lazy.ts';
import { kubectlModule, objectNotesModule } from './kubectl/lazy.ts';
import { completionsModule, manifestAnswersModule, schemaAnswersModule } from './queries/lazy.ts';
import { restoreModule } from './restore/lazy.ts';
import { terminalsModule } from './terminal/lazy.ts';
import { catalogName } from '../userland/images/contents.ts';
import { raftModule } from '../components/etcd/lazy.ts';
import { rareValidationModule } from '../kinds/lazy.ts';
import { largeClusterModule } from './observe/lazy.ts';

export type { LazyModule };

export const modulesForTopology = (topology: Topology): readonly LazyModule[] => [
  ...(releaseOf(topology.kubernetesVersion).hasSchemaChanges
    ? [laterFieldsModule, ...(topology.running ? [laterSchemasModule] : [])]
    : []),
  ...(topology.running ? [restoreModule, kubectlModule] : []),
  ...(etcdMachines(topology.controlPlane ?? {}).length > 0 ? [raftModule] : []),
  ...(isFleet(topology) ? [largeClusterModule] : []),
  ...(topology.minikube ? [terminalsModule] : []),
];

export const modulesForCommand = (command: SimulationCommand): readonly LazyModule[] => {
  if (command.type === 'stand-in') return [standInsModule];
  // A behavior makes an image a stand-in only if the catalog has no program for it.
  if (command.type === 'behavior')
    return [
      standInsModule,
      ...(command.behaviors.every(({ image }) => image && isBasicImage(catalogName({ image }))) ? [] : [imagesModule]),
    ];
  const usesTerminals = 'terminal' in command || command.type === 'write-files';
  return [...(usesTerminals ? [terminalsModule] : []), ...(mayContainCopy(command) ? [copiesModule] : [])];
};

const byQuestion: { readonly [About in Question['about']]?: readonly LazyModule[] } = {
  completions: [terminalsModule, completionsModule],
  files: [terminalsModule],
  schema: [schemaAnswersModule],
  kinds: [schemaAnswersModule],
  problems: [manifestAnswersModule, rareValidationModule, ...validationModules],
  live: [manifestAnswersModule],
  notes: [objectNotesModule],
};

const afterBaseVersion: typeof byQuestion = {
  schema: [laterFieldsModule, laterSchemasModule, laterDescriptionsModule],
  problems: [laterFieldsModule, laterSchemasModule, jsonErrorsModule],
  notes: [laterFieldsModule],
};

export const modulesForQuestion = ({ about }: Question, release: Release): readonly LazyModule[] => [
  ...(byQuestion[about] ?? []),
  ...((release.hasSchemaChanges && afterBaseVersion[about]) || []),
];
