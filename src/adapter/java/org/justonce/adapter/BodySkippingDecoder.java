package org.justonce.adapter;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPipeline;
import org.apache.activemq.artemis.core.protocol.core.impl.PacketImpl;
import org.apache.activemq.artemis.core.remoting.impl.netty.ActiveMQFrameDecoder2;
import org.apache.activemq.artemis.core.remoting.impl.netty.NettyConnection;
import org.apache.activemq.artemis.spi.core.protocol.RemotingConnection;

/**
 * Skips the body of an oversized message that comes in a single packet, as one does that the broker
 * has converted from AMQP. Artemis' own decoder would collect the whole packet in memory.
 *
 * <p>Such a packet has a length (4 bytes), a type (1), a session (8), the offset of the body's end
 * (4), the body, and then the message's headers and properties.
 */
final class BodySkippingDecoder extends ActiveMQFrameDecoder2 {

  private static final int BODY_END_AT = PacketImpl.PACKET_HEADERS_SIZE;
  private static final int HEAD_BYTES = BODY_END_AT + Integer.BYTES;

  /** The head of the packet whose body is being skipped; null between such packets. */
  private ByteBuf head;

  private int bytesToSkip;
  private int skippedBytes;

  /**
   * Returns how many bytes were skipped of the packet that the connection is handling. After the
   * connection's first packet, this decoder takes the place of Artemis' own.
   */
  static int skippedBytes(RemotingConnection connection) {
    if (!(connection.getTransportConnection() instanceof NettyConnection netty)) {
      return 0;
    }
    ChannelPipeline pipeline = netty.getNettyChannel().pipeline();
    BodySkippingDecoder decoder = pipeline.get(BodySkippingDecoder.class);
    if (decoder != null) {
      return decoder.skippedBytes;
    }
    // To replace the decoder while it passes a packet on would reorder the packets.
    pipeline.channel().eventLoop().execute(() -> install(pipeline));
    return 0;
  }

  private static void install(ChannelPipeline pipeline) {
    ActiveMQFrameDecoder2 current = pipeline.get(ActiveMQFrameDecoder2.class);
    if (current != null && !(current instanceof BodySkippingDecoder)) {
      pipeline.replace(current, null, new BodySkippingDecoder());
    }
  }

  @Override
  protected Object decode(ChannelHandlerContext context, ByteBuf in) throws Exception {
    skippedBytes = 0;
    if (head == null) {
      int start = in.readerIndex();
      if (in.readableBytes() < Integer.BYTES || in.getInt(start) <= MessageSizeLimit.MAX_BYTES) {
        return super.decode(context, in);
      }
      if (in.readableBytes() < HEAD_BYTES) {
        return null;
      }
      if (in.getByte(start + Integer.BYTES) != PacketImpl.SESS_RECEIVE_MSG) {
        return super.decode(context, in);
      }
      head = Unpooled.copiedBuffer(in.readSlice(HEAD_BYTES));
      bytesToSkip = bodyBytes();
    }
    int available = Math.min(bytesToSkip, in.readableBytes());
    in.skipBytes(available);
    bytesToSkip -= available;
    int tailBytes = Integer.BYTES + head.getInt(0) - HEAD_BYTES - bodyBytes();
    if (bytesToSkip > 0 || in.readableBytes() < tailBytes) {
      return null;
    }
    skippedBytes = bodyBytes();
    ByteBuf packet = context.alloc().buffer(HEAD_BYTES + tailBytes);
    packet.writeBytes(head.setInt(BODY_END_AT, BODY_END_AT)).writeBytes(in, tailBytes);
    head = null;
    return packet.skipBytes(Integer.BYTES);
  }

  private int bodyBytes() {
    return head.getInt(BODY_END_AT) - BODY_END_AT;
  }
}
