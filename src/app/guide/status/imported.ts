import { store } from '../../state/index.ts';

/** Whether the cluster was made from the user's own manifests or dump. */
export const isImported = (): boolean => store().session.file.commands.some(({ command }) => command.type === 'import');
