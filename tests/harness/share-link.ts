import type { SessionFile } from '../../src/protocol/index.ts';
import { packText } from '../../src/protocol/text/packed-text.ts';

/** The fragment of a link to a session. Unlike the page's `shareLink`, it's synchronous and has no size limit. */
export const encodeShareLink = (session: SessionFile): string => `#s=${packText(JSON.stringify(session))}`;
