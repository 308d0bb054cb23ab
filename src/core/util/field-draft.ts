/** Invalid or incomplete field input that isn't saved to the design, such as "12 m" while the user types "12 ms". */
export interface FieldDraft {
  readonly text: string;
  /** The field's saved text when editing began. The draft is stale if that text changes. */
  readonly over: string;
  readonly reason: string;
}
