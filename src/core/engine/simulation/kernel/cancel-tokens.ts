import type { Frame } from "./frame.ts";

/**
 * A reference-counted cancellation token for a call. All downstream work of the call holds the token, and checks it and
 * its ancestors for cancellation before each new call or service.
 */
export class CancelToken {
  isCanceled: boolean = false;
  /** The head of the linked list of queued requests that hold this token. */
  firstWaiting: Frame | null = null;
  refCount: i32 = 0;
  /** The parent token. For a free token, the next entry in the free list. */
  parent: CancelToken | null = null;
  /** The first child token, and this token's siblings. */
  child: CancelToken | null = null;
  nextSibling: CancelToken | null = null;
  previousSibling: CancelToken | null = null;

  /** Returns true if this call or an enclosing call was canceled. */
  isCancellationRequested(): boolean {
    let token: CancelToken | null = this;
    while (token !== null) {
      if (token.isCanceled) return true;
      token = token.parent;
    }
    return false;
  }
}

export class CancelTokenPool {
  live: i32 = 0;
  private firstFree: CancelToken | null = null;

  /** Allocates a child token of `parent` with a reference count of 1. */
  take(parent: CancelToken | null): CancelToken {
    let token = this.firstFree;
    if (token === null) token = new CancelToken();
    else this.firstFree = token.parent;
    this.live++;
    token.parent = parent;
    token.refCount = 1;
    token.isCanceled = false;
    token.child = null;
    token.firstWaiting = null;
    token.previousSibling = null;
    token.nextSibling = null;
    if (parent !== null) {
      parent.refCount++;
      const first = parent.child;
      token.nextSibling = first;
      if (first !== null) first.previousSibling = token;
      parent.child = token;
    }
    return token;
  }

  release(token: CancelToken | null): void {
    let current = token;
    while (current !== null) {
      current.refCount--;
      if (current.refCount > 0) return;
      const parent: CancelToken | null = current.parent;
      if (parent !== null) unlink(current, parent);
      current.parent = this.firstFree;
      this.firstFree = current;
      this.live--;
      current = parent;
    }
  }
}

function unlink(token: CancelToken, parent: CancelToken): void {
  const previous = token.previousSibling;
  const next = token.nextSibling;
  if (previous !== null) previous.nextSibling = next;
  else parent.child = next;
  if (next !== null) next.previousSibling = previous;
}
