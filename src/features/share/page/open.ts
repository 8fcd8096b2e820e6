import { setPage } from '../../../app/state/index.ts';

export const openShareDialog = (): void => setPage({ dialog: 'share' });
