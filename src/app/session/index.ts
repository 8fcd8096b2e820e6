export { freshSession, type Checked, type Refusal } from '../../protocol/index.ts';
export { workerPort, type Connect, type HostListener, type HostPort } from './host-port.ts';
export { inStep } from './in-step.ts';
export { socketPort } from './socket-port.ts';
export { browserSessions, memorySessions } from './cupboards.ts';
export type { SavedSession, SavedSessions } from './saved-sessions.ts';
export type { Progress, Reset, SessionListener, SessionNotice, PageSurroundings } from './listener.ts';
export { Interrupted } from './replies.ts';
export { Session } from './session.ts';
