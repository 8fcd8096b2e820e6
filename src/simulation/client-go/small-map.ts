/** A map optimized for a single entry. It allocates a real Map only when a second entry is added. */
export class SmallMap<V> {
  private key: string | undefined;
  private value: V | undefined;
  private others: Map<string, V> | undefined;

  get size(): number {
    return (this.key === undefined ? 0 : 1) + (this.others?.size ?? 0);
  }

  get(key: string): V | undefined {
    return key === this.key ? this.value : this.others?.get(key);
  }

  set(key: string, value: V): void {
    if (this.key === undefined || this.key === key) {
      this.key = key;
      this.value = value;
    } else (this.others ??= new Map<string, V>()).set(key, value);
  }
}
