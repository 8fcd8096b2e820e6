import type { ApiRequest, ApiResponse } from '../../apimachinery/request.ts';
import { Client, type RequestOptions, type WatchAnswer } from '../../client-go/index.ts';
import type { Process, Stream } from '../../engine/index.ts';

/** A client that tracks its streams, so that they can be closed when kubectl is killed. */
export class ClosableClient extends Client {
  /** The pod in which kubectl runs. */
  pod: ApiRequest['pod'];
  private readonly opened: Stream[] = [];

  override *send<T>(
    request: Omit<ApiRequest, 'user' | 'userAgent'>,
    options?: RequestOptions,
  ): Process<ApiResponse<T>> {
    const response = yield* super.send<T>(this.pod ? { ...request, pod: this.pod } : request, options);
    const stream = (response.body as Partial<WatchAnswer> | undefined)?.stream;
    if (stream !== undefined) this.opened.push(stream);
    return response;
  }

  close(): void {
    for (const stream of this.opened) stream.close();
  }
}
