import { version } from '../../package.json';
import type { Engine } from './session-file.ts';

/** Identifies this build in the sessions that it saves. The version comes from package.json. */
export const thisEngine: Engine = { name: 'kubeglass', version };
