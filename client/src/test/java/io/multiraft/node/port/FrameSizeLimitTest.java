package io.multiraft.node.port;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import org.junit.jupiter.api.Test;

class FrameSizeLimitTest {
  /** Section 12.4 of the wire protocol. */
  private static final int MEMBER_FRAME_BYTES = 256 << 10;

  @Test
  void mustAllowTheFramesOfMembers() {
    assertThat(PortLimits.DEFAULT.withMaxFrameBytes(MEMBER_FRAME_BYTES).maxFrameBytes())
        .isEqualTo(MEMBER_FRAME_BYTES);
    assertThatIllegalArgumentException()
        .isThrownBy(() -> PortLimits.DEFAULT.withMaxFrameBytes(MEMBER_FRAME_BYTES - 1))
        .withMessage("maxFrameBytes must be at least 256 KiB");
  }
}
