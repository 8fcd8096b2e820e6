import type { FollowedRequest, OutputRecord } from '../../../protocol/index.ts';
import { isServiceIp } from '../../../protocol/records/service-ip.ts';

/** What a terminal's record says about a request that one of its commands sent. */
export const requestNotes = ({
  id,
  by,
  packet,
}: FollowedRequest): Pick<OutputRecord, 'request' | 'isTunneled' | 'placeholder'> => ({
  request: id,
  ...(by === 'terminal' && isServiceIp(packet?.asked ?? '') && { isTunneled: true }),
  ...(packet?.placeholder && { placeholder: packet.placeholder }),
});
