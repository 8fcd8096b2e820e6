/** A response from the server's control API. `status` is 0 if the server couldn't be reached. */
export interface ServerResponse {
  readonly ok: boolean;
  readonly status: number;
  /** The JSON body, or an empty object. */
  readonly body: Readonly<Record<string, unknown>>;
}

export type ServerRequest = (method: string, path: string, body?: object) => Promise<ServerResponse>;

/** Relative to the page. */
export const CONTROL_API = 'kubeglass/v1';

/** Returns a function that calls the control API at `base`. That function never rejects. */
export const requestsTo =
  (base: string, headers: Readonly<Record<string, string>> = {}): ServerRequest =>
  async (method, path, body) => {
    const response = await fetch(`${base}/${path}`, {
      method,
      headers: { ...headers, ...(body && { 'content-type': 'application/json' }) },
      ...(body && { body: JSON.stringify(body) }),
    }).catch(() => undefined);
    const json = (await response?.json().catch(() => undefined)) as ServerResponse['body'] | undefined;
    return { ok: response?.ok === true, status: response?.status ?? 0, body: json ?? {} };
  };

/** Calls the server that provided this page. */
export const askServer = requestsTo(CONTROL_API);
