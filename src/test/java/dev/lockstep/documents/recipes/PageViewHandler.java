package dev.lockstep.documents.recipes;

import dev.lockstep.worker.spi.HandlerContext;
import dev.lockstep.worker.spi.HandlerResult;
import dev.lockstep.worker.spi.ListHandler;
import dev.lockstep.worker.spi.QueueHandler;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.List;

@ApplicationScoped
@QueueHandler(queue = "page-views", messagesPerTransaction = 16)
public class PageViewHandler implements ListHandler<PageView> {
    @Override
    public HandlerResult onMessages(List<PageView> views, HandlerContext context) {
        context.execute("insert into public.page_view (url, visitor) select * from unnest(?, ?)",
            views.stream().map(PageView::url).toArray(String[]::new),
            views.stream().map(PageView::visitor).toArray(String[]::new));
        return HandlerResult.completed();
    }
}
