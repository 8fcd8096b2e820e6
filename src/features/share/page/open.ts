import { navigate } from '../../../app/state/index.ts';

export const openShareDialog = (): void => navigate({ dialog: 'share' });
