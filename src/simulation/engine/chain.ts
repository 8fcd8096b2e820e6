/** A member of a `Chain`. It can be in only one chain at a time. */
export interface Link<T> {
  ahead: T | null;
  behind: T | null;
}

/**
 * An intrusive doubly linked list in insertion order. Most members stay only briefly, so adding and removing them must
 * not allocate.
 */
export class Chain<T extends Link<T>> {
  private first: T | null = null;
  private last: T | null = null;

  /** Appends a member that isn't in any chain. */
  add(member: T): void {
    const { last } = this;
    member.ahead = last;
    if (last === null) this.first = member;
    else last.behind = member;
    this.last = member;
  }

  /** Removes a member, which must be in this chain. */
  delete(member: T): void {
    const { ahead, behind } = member;
    if (ahead === null) this.first = behind;
    else ahead.behind = behind;
    if (behind === null) this.last = ahead;
    else behind.ahead = ahead;
    member.ahead = member.behind = null;
  }

  /** The members now, in order of arrival. */
  list(): T[] {
    const members: T[] = [];
    for (let member = this.first; member !== null; member = member.behind) members.push(member);
    return members;
  }
}
