import { setPage } from '../../../app/state/index.ts';

/**
 * Opens the failure drill, which starts unless it already has a report on this cluster. If another session is still
 * starting, the drill waits for that one.
 */
export const openDrill = (): void => setPage({ dialog: 'drill' });
