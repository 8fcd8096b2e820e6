// The scheduler and the controllers at work. `npm test` and `npm run check` run these, so keep them short.
import { testTranscripts } from '../test-transcripts.ts';

testTranscripts(import.meta.dirname);
