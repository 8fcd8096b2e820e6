import type { RandomStream } from '../../engine/index.ts';
import type { UserInfo } from './authentication.ts';
import type { AccessVerdict } from './authorization.ts';

/** A stage of request processing and the time at which it finished. */
export interface Station {
  readonly name: 'authentication' | 'authorization' | 'admission' | 'validation' | 'etcd';
  readonly atUs: number;
  /** The authentication stage records the user. The authorization stage records the decision and its reason. */
  readonly user?: string;
  readonly decision?: AccessVerdict['decision'];
  readonly reason?: string;
}

/**
 * The time that a request spends in the server before it reaches storage. It's drawn once per request and slept in one
 * step, because the stages' decisions don't depend on when each one runs.
 */
export class Passage {
  private readonly bits: number;

  private constructor(bits: number) {
    this.bits = bits;
  }

  static draw(random: RandomStream): Passage {
    return new Passage(random.uint32());
  }

  get authenticationUs(): number {
    return 20 + (this.bits & 31);
  }

  get authorizationUs(): number {
    return 10 + ((this.bits >>> 5) & 15);
  }

  get admissionUs(): number {
    return 40 + ((this.bits >>> 9) & 63);
  }

  get validationUs(): number {
    return 40 + ((this.bits >>> 15) & 63);
  }

  get readUs(): number {
    return this.authenticationUs + this.authorizationUs;
  }

  get writeUs(): number {
    return this.readUs + this.admissionUs + this.validationUs;
  }

  /** Returns the stages of a write that arrived at `startUs` and was committed at `committedUs`. */
  ofWrite(startUs: number, committedUs: number, { name }: UserInfo, verdict: AccessVerdict | undefined): Station[] {
    const authentication = startUs + this.authenticationUs;
    const authorization = authentication + this.authorizationUs;
    const admission = authorization + this.admissionUs;
    return [
      { name: 'authentication', atUs: authentication, user: name },
      {
        name: 'authorization',
        atUs: authorization,
        ...(verdict === undefined ? {} : { decision: verdict.decision, reason: verdict.reason }),
      },
      { name: 'admission', atUs: admission },
      { name: 'validation', atUs: admission + this.validationUs },
      { name: 'etcd', atUs: committedUs },
    ];
  }
}
