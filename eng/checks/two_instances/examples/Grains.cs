namespace StateExamples;

public interface IItemGrain : IGrainWithStringKey
{
    Task SaveAsync();

    Task<bool> IsSavedAsync();
}

[GenerateSerializer]
public class ItemState
{
    [Id(0)]
    public bool IsSaved { get; set; }
}

public class ItemGrain : Grain<ItemState>, IItemGrain
{
    public Task SaveAsync()
    {
        State.IsSaved = true;
        return WriteStateAsync();
    }

    public Task<bool> IsSavedAsync() => Task.FromResult(State.IsSaved);
}
