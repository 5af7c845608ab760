package io.multiraft.node.log.file;

import java.io.IOException;

/** Gets rid of files that the node can do without. Blocks. */
@FunctionalInterface
public interface Deletion {
  void run() throws IOException;
}
