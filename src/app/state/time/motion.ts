import type { Drawn } from '../../../protocol/index.ts';
import type { Session } from '../session/index.ts';

/** What the views other than Cluster draw, which is also what a new host assumes. */
const MESSAGES_ONLY: Drawn = { trips: false, messages: true };

/** Tells the host's Auto tempo what the stage draws in motion, so that it slows down only for that. */
export class StageMotion {
  drawn = MESSAGES_ONLY;
  private readonly session: Session;

  constructor(session: Session) {
    this.session = session;
  }

  /** Call this without an argument when the Cluster view closes. */
  draw(drawn = MESSAGES_ONLY): void {
    this.drawn = drawn;
    this.session.advise({ type: 'draws', ...drawn });
  }

  /** Call this when the host may be a new one. */
  resend(): void {
    if (this.drawn !== MESSAGES_ONLY) this.draw(this.drawn);
  }

  /** Ends the slow motion of the latest action. */
  hurry(): void {
    this.session.advise({ type: 'hurry' });
  }
}
