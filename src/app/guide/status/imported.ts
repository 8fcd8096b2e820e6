import { store } from '../../state/index.ts';

/** Whether the cluster was made from the user's own manifests or dump. */
export const isImported = (): boolean => store().session.file.commands.some(({ command }) => command.type === 'import');

/** Whether it came from a link in which `ImportedValues` replaced the environment values. */
export const hasHiddenValues = (): boolean =>
  store().session.file.commands.some(
    ({ command }) => command.type === 'import' && command.manifest.includes('"hidden-1"'),
  );
