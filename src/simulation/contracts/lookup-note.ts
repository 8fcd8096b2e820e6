/** One of the full names that a lookup may try. */
export interface LookupTry {
  /** With its final dot. */
  readonly name: string;
  /** The response code, or `unanswered`. Absent if the lookup didn't try this name. */
  readonly code?: 'NOERROR' | 'NXDOMAIN' | 'SERVFAIL' | 'REFUSED' | 'unanswered';
  /** The value of the response's last record, such as an IP address. */
  readonly found?: string | undefined;
}

/** What a program knows about a DNS lookup of its own. */
export interface LookupNote {
  /** The name as the program wrote it. */
  readonly host: string;
  /** From /etc/resolv.conf. Absent if the program ignores it. */
  readonly ndots?: number | undefined;
  /** The record types that each try asks for, with one query each. */
  readonly types: readonly string[];
  /** In the order in which they are tried. */
  readonly tries: readonly LookupTry[];
}
