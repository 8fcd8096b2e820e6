import { close, show, type Exports } from '../../../../tests/harness/exports.tsx';
import { ClassCode } from '../page/poll/ClassCode.tsx';

export const exported: Exports = {
  'page/poll/ClassCode.tsx': {
    'QR code': { asks: 'Share with Secrets', make: () => show(<ClassCode onClose={close} />) },
  },
};
