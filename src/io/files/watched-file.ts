/**
 * The response to `GET /watched-file` from `plimsoll open --watch`. A `PUT` replaces the text, and responds with the new
 * version. Both send the last known version in the `Plimsoll-Version` header. An error's body is a message for the user.
 */
export interface WatchedFile {
  /** A hash of the absolute path, which stays the same between runs. */
  readonly id: string;
  readonly name: string;
  /** True for the text syntax, and false for a design file. */
  readonly isText: boolean;
  /** A hash of the bytes. */
  readonly version: string;
  readonly text: string;
}
