import { randomInt } from 'node:crypto';
import type { ReturnRequest } from '../../../protocol/index.ts';

/** A page repeats its request while it waits, so this is how long a phone may sleep. */
const EXPIRES_MS = 120_000;
const MAX_PER_STUDENT = 3;

interface Pending extends ReturnRequest {
  readonly expiry: NodeJS.Timeout;
  /** Undefined until the teacher decides. */
  isApproved?: boolean;
}

/** The students who want to continue on another device. Each request has a secret ticket that only its device knows. */
export class Returns {
  /** Called when `waiting` has changed. */
  onChange: () => void = () => {};
  private readonly byTicket = new Map<string, Pending>();

  get waiting(): readonly ReturnRequest[] {
    return [...this.byTicket.values()]
      .filter(({ isApproved }) => isApproved === undefined)
      .map(({ student, number }) => ({ student, number }));
  }

  /** Returns undefined if too many requests wait for this student. */
  add(ticket: string, student: string): ReturnRequest | undefined {
    if (this.waiting.filter((request) => request.student === student).length >= MAX_PER_STUDENT) return undefined;
    const taken = new Set(this.byTicket.values().map(({ number }) => number));
    let number = randomInt(100, 1_000);
    while (taken.has(number)) number++;
    const expiry = setTimeout(() => (this.byTicket.delete(ticket), this.onChange()), EXPIRES_MS).unref();
    this.byTicket.set(ticket, { student, number, expiry });
    this.onChange();
    return { student, number };
  }

  /** Returns a request as it stands, and keeps it from expiring. A decision is returned only once. */
  check(ticket: string): Readonly<Pending> | undefined {
    const request = this.byTicket.get(ticket);
    if (request?.isApproved === undefined) request?.expiry.refresh();
    else (clearTimeout(request.expiry), this.byTicket.delete(ticket));
    return request;
  }

  /** Returns false if no request with this number is waiting. */
  decide(number: number, isApproved: boolean): boolean {
    const request = this.byTicket.values().find((one) => one.number === number && one.isApproved === undefined);
    if (!request) return false;
    // The student's other requests are abandoned, or someone else's.
    for (const other of this.byTicket.values()) if (isApproved && other.student === request.student) other.isApproved ??= false;
    request.isApproved = isApproved;
    request.expiry.refresh();
    this.onChange();
    return true;
  }
}
