import { sha256 } from '@noble/hashes/sha2.js';
import { bytesToHex } from '@noble/hashes/utils.js';
import { bytesOfContent } from './binary.ts';

export const sha256Of = (content: string): Uint8Array => sha256(bytesOfContent(content));

export const sha256Hex = (content: string): string => bytesToHex(sha256Of(content));
